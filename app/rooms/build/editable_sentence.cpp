#include "app/rooms/build/editable_sentence.h"

#include <QRegularExpression>

#include "app/session/document/scenario_numbers.h"

namespace loom {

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
    return text;
}

void forEachName(const Scenario& scenario, NameKind kind, const std::function<bool(const std::string&)>& visit) {
    const Platform& platform = *scenario.platform;
    for (std::size_t i = 0; kind == NameKind::node && i < platform.nodeCount(); ++i)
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
