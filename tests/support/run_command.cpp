#include "tests/support/run_command.h"

#include <sys/wait.h>

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <vector>

#include "tests/support/paths.h"

namespace loom::test {

namespace fs = std::filesystem;

std::string readFile(const fs::path& path) {
    std::ifstream file(path, std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
}

ScratchFolder::ScratchFolder() {
    std::string name = (fs::temp_directory_path() / "clusterloom-test-XXXXXX").string();
    std::vector<char> buffer(name.begin(), name.end());
    buffer.push_back('\0');
    path_ = ::mkdtemp(buffer.data());
}

ScratchFolder::~ScratchFolder() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
}

fs::path ScratchFolder::write(const std::string& name, const std::string& content) const {
    std::ofstream(path_ / name, std::ios::binary) << content;
    return path_ / name;
}

namespace {

// Quoted for the shell.
std::string programUnderTest() { return "'" + programPath() + "'"; }

CommandResult runInShell(const std::string& program, const std::string& arguments, const fs::path& folder) {
    const ScratchFolder scratch;
    const fs::path out = scratch.path() / "out", err = scratch.path() / "err";
    const std::string command = "cd '" + folder.string() + "' && " + program + " < /dev/null " + arguments + " > '" + out.string() +
                                "' 2> '" + err.string() + "'";
    const int status = std::system(command.c_str());
    return CommandResult{WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status), readFile(out), readFile(err)};
}

const std::string& mpirunVersion() {
    static const std::string version = runInShell("mpirun", "--version", ".").output;
    return version;
}

// Open MPI 5 reports a rank's exit status between two rules, and may end that notice with a null byte.
void removeExitNotice(std::string& errors) {
    const std::string rule = std::string(74, '-') + "\n";
    const std::size_t begin = errors.find(rule + "prterun detected");
    if (begin == std::string::npos) return;
    errors.erase(begin, errors.find_first_not_of('\0', errors.find(rule, begin + 1) + rule.size()) - begin);
}

}  // namespace

CommandResult clusterloom(const std::string& arguments, const fs::path& folder) { return runInShell(programUnderTest(), arguments, folder); }

// Each mpirun gets a folder of its own: two that start at once race to make the common one. Open MPI 4.1 does not free what
// its modules allocate, and has unloaded them when a leak check could tell whose memory it is.
CommandResult clusterloomOnRanks(unsigned ranks, const std::string& arguments, const fs::path& folder, const std::string& variables) {
    const ScratchFolder session;
    // Open MPI 5 has no --quiet, and does not start on the loopback interface alone.
    const std::string ofVersion = mpirunVersion().find("(Open MPI) 4.") != std::string::npos ? " --quiet --mca oob_tcp_if_include lo" : "";
    const std::string launcher = " TMPDIR='" + session.path().string() + "' ASAN_OPTIONS=$ASAN_OPTIONS:detect_leaks=0 timeout 600 mpirun" + ofVersion +
                                 " --allow-run-as-root --oversubscribe --bind-to none --mca pml ob1 --mca btl self,vader"
                                 " --mca odls_base_sigkill_timeout 0 -n " + std::to_string(ranks) + " ";
    CommandResult result = runInShell(variables + launcher + programUnderTest(), arguments, folder);
    removeExitNotice(result.errors);
    return result;
}

bool hasOpenMpi() { return mpirunVersion().find("Open MPI") != std::string::npos; }

}  // namespace loom::test
