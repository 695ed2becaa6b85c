// Uses every name that the public headers got in 1.8.0, with its type. It is compiled, not run.
#include <clusterloom/plan.h>
#include <clusterloom/program.h>
#include <clusterloom/scenario.h>
#include <clusterloom/search.h>
#include <clusterloom/simulate.h>

#include <type_traits>

namespace cl = clusterloom;
using Texts = std::vector<std::string>;
using std::string, std::string_view;

template <class Wanted, class... Given>
void are(const Given&...) {
    static_assert((std::is_same_v<Wanted, Given> && ...));
}

struct Own final : cl::NodeProgram {
    void start(cl::NodeContext& node, bool) override {
        const string_view text;
        are<string>(node.constants(), node.read(text));
        are<double>(node.now());
        are<std::uint64_t>(node.randomBits());
        are<std::uint32_t>(node.hash(text));
        are<std::int64_t>(node.rpc(text, text, text, std::optional<double>()), node.setTimer(1.5, true));
        node.send(text, text, text, std::optional<std::int64_t>());
        node.cancel(std::int64_t{1});
        node.work(1.5);
        node.write(text, text);
        node.show(text, text);
        node.role(text);
        node.measure(text, 1.5);
        node.fail(text, text, text);
    }
    bool receive(cl::NodeContext&, string_view, string_view) override { return true; }
    void callBack(cl::NodeContext&, std::int64_t, bool, string_view, string_view) override {}
};

void programs(cl::Scenario& scenario, string_view name) {
    const cl::ProgramMaker make = [] { return std::make_unique<Own>(); };
    are<std::unique_ptr<cl::NodeProgram>>(make());
    are<cl::Scenario*>(&scenario.addProgram(name, make));
    are<cl::Result<cl::Scenario>>(cl::Scenario::protocol(name), cl::Scenario::protocol(name, string()));
    are<bool>(cl::Scenario::namesProtocol(name));
    are<cl::Result<cl::Run>>(cl::runExternal(scenario, Texts()), cl::runExternal(scenario, Texts(), string(), cl::Watcher()));
}

void searches(const cl::Scenario& scenario, const cl::SearchResult& result) {
    const cl::SearchOptions options{.trials = 1, .faults = Texts(), .shrink = false, .threads = 1, .watcher = cl::Watcher()};
    are<unsigned>(options.trials, options.threads);
    are<std::optional<Texts>>(options.faults);
    are<cl::Result<cl::SearchResult>>(cl::search(scenario), cl::search(scenario, options));
    are<bool>(options.shrink, result.passed);
    are<std::optional<cl::Scenario>>(result.scenario);
    are<string>(result.text, result.json);
}

void plans() {
    const cl::PlanOptions options{.also = {}, .serving = {}};
    are<Texts>(options.also);
    are<std::map<string, string>>(options.serving);
}
