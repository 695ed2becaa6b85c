#include "app/features/editor/build/editable_sentence.h"

#include <set>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/session/document/scenario_numbers.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

bool EditableSentence::stated() const {
    return remove || ranges::any_of(blanks, &SentenceBlank::stated) || ranges::any_of(details, &EditableSentence::stated);
}

SentencePieces piecesOf(const EditableSentence& sentence) {
    static const QRegularExpression blank("%([1-9])");
    SentencePieces pieces{sentence.pattern.split(blank)};
    for (const QRegularExpressionMatch& match : blank.globalMatch(sentence.pattern))
        pieces.order.push_back(match.captured(1).toUInt() - 1);
    return pieces;
}

QString sentenceText(const EditableSentence& sentence, const ScenarioFile& file) {
    SentencePieces pieces = piecesOf(sentence);
    QString text = pieces.words.takeFirst();
    for (const std::size_t index : pieces.order) {
        const SentenceBlank& blank = sentence.blanks[index];
        if (const std::optional<ScenarioNumber> number = findNumber(file, blank.path))
            text += number->value ? fieldText(*number->value, number->range) : blank.unsetWord;
        text += blank.text + pieces.words.takeFirst();
    }
    for (const EditableSentence& detail : sentence.details)
        if (detail.stated()) text = QCoreApplication::translate("SentenceList", "%1. %2").arg(text, sentenceText(detail, file));
    return text;
}

void forEachName(const Scenario& scenario, NameKind kind, const Function<bool(const std::string&)>& visit) {
    const Platform& platform = *scenario.platform;
    std::set<std::string> shared;
    for (std::size_t i = 0; kind == NameKind::place && i < platform.nodeCount(); ++i) {
        shared.insert(platform.node(NodeId(i)).group);
        shared.insert(platform.node(NodeId(i)).labels.begin(), platform.node(NodeId(i)).labels.end());
    }
    if (kind == NameKind::place)
        for (const FaultDomain& domain : scenario.file.failures.domains) shared.insert(domain.name);
    for (std::size_t i = 0; kind == NameKind::task && i < scenario.graph->kindCount(); ++i)
        shared.emplace(scenario.graph->kindName(KindId(i)));
    for (const std::string& name : shared)
        if (!name.empty() && !visit(name)) return;
    for (std::size_t i = 0; kind == NameKind::task && i < scenario.graph->taskCount(); ++i)
        if (!visit(std::string(scenario.graph->name(TaskId(i))))) return;
    for (std::size_t i = 0; (kind == NameKind::node || kind == NameKind::place) && i < platform.nodeCount(); ++i)
        if (!visit(platform.node(NodeId(i)).name)) return;
    for (std::size_t i = 0; kind == NameKind::link && i < platform.linkCount(); ++i)
        if (!visit(platform.link(LinkId(i)).name)) return;
    if (kind != NameKind::process || !scenario.population) return;
    for (const ProgramInstance& program : scenario.population->programs)
        if (!visit(program.name)) return;
    for (const ProcessPlace& process : scenario.population->processes)
        if (!visit(process.name)) return;
}

}  // namespace loom
