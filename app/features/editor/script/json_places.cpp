#include "app/features/editor/script/json_places.h"

#include <algorithm>
#include <vector>

#include "app/text/text.h"
#include "core/base/nearest.h"

namespace loom {

namespace {

struct JsonPlace {
    QString path{};
    TextSpan key{};  // for an array element, its first token
    TextSpan value{};
    bool container = false;
};

TextSpan spanOfGroup(const QRegularExpressionMatch& match, int group) {
    return {static_cast<int>(match.capturedStart(group)), static_cast<int>(match.capturedEnd(group))};
}

QString textInSpan(const QString& text, TextSpan span) { return text.mid(span.begin, span.end - span.begin); }

// Every value in the order in which it begins.
std::vector<JsonPlace> jsonPlaces(const QString& text) {
    constexpr std::size_t kDeepest = 40;  // more than the reader accepts
    constexpr int kLongestKey = 200;
    std::vector<JsonPlace> places;
    std::vector<std::pair<std::size_t, int>> open;  // a container's place, and the count of its values
    TextSpan key;
    for (const QRegularExpressionMatch& token : jsonToken().globalMatch(text)) {
        const TextSpan span = spanOfGroup(token, 0);
        const QChar first = text[span.begin];
        if (token.hasCaptured(2)) {
            key = spanOfGroup(token, 1);
        } else if (first == '}' || first == ']') {
            if (open.empty()) break;
            places[open.back().first].value.end = span.end;
            open.pop_back();
        } else {
            JsonPlace place{{}, key.end > 0 ? key : span, span, first == '{' || first == '['};
            if (!open.empty()) {
                const QString name = key.end > 0 ? textInSpan(text, {key.begin + 1, key.end - 1}).left(kLongestKey)
                                                 : QString::number(open.back().second++);
                place.path = open.size() == 1 ? name : places[open.back().first].path + '.' + name;
            }
            if (place.container) open.emplace_back(places.size(), 0);
            places.push_back(std::move(place));
            key = {};
            if (open.size() > kDeepest) break;
        }
    }
    return places;
}

// The token at a line and a column, which counts bytes. Beyond the end: the last character that shows.
TextSpan spanAtColumn(const QString& text, int line, int column) {
    qsizetype at = 0;
    for (int i = 1; i < line; ++i) at = text.indexOf('\n', at) + 1;
    const qsizetype lineStart = at;
    at = std::min(at + QString::fromUtf8(text.mid(at, column).toUtf8().left(column - 1)).size(), text.size() - 1);
    while (at > 0 && text[at].isSpace()) --at;
    for (const QRegularExpressionMatch& token : jsonToken().globalMatch(text, lineStart)) {
        if (token.capturedStart() > at) break;
        if (token.capturedEnd() > at) return spanOfGroup(token, token.hasCaptured(1) ? 1 : 0);
    }
    return {static_cast<int>(at), static_cast<int>(at + 1)};
}

// The value that names the error's file or task, else the innermost one on its path.
const JsonPlace& placeOfError(const std::vector<JsonPlace>& places, const QString& text, const Error& error) {
    static const QRegularExpression task("task '([^']*)'");
    const QString place = toQString(error.place), file = toQString(error.file), path = dottedPath(place.section(',', 0, 0)) + '.';
    const QString id = task.match(place).captured(1);
    const JsonPlace* best = &places.front();
    for (const JsonPlace& each : places) {
        const QString word =
            text[each.value.begin] == '"' ? textInSpan(text, {each.value.begin + 1, each.value.end - 1}) : QString();
        if (!word.isEmpty() && (file == word || file.endsWith('/' + word))) return each;
        if (!word.isEmpty() && (id == word || id.endsWith('/' + word)) && each.path.endsWith(".id") &&
            each.path.contains(".tasks."))
            return each;
        if (file.isEmpty() && (path.startsWith(each.path + '.') || (!id.isEmpty() && each.path == "workload"))) best = &each;
    }
    return *best;
}

}  // namespace

const QRegularExpression& jsonToken() {
    static const QRegularExpression token(R"re(("(?:[^"\\\n]++|\\.)*+"?)(\s*+:)?|([^\s"{}\[\],:]+)|[{}\[\]])re");
    return token;
}

QString dottedPath(QString place) { return place.replace('[', '.').remove(']'); }

TextSpan spanOfError(const QString& text, const Error& error) {
    static const QRegularExpression lineAndColumn(R"(^(\d+):(\d+))"), quoted("'([^']+)'");
    if (text.isEmpty()) return {};
    if (const QRegularExpressionMatch at = lineAndColumn.match(toQString(error.place)); at.hasMatch() && error.file.empty())
        return spanAtColumn(text, at.captured(1).toInt(), at.captured(2).toInt());
    const std::vector<JsonPlace> places = jsonPlaces(text);
    if (places.empty()) return {};
    const JsonPlace& place = placeOfError(places, text, error);
    if (error.cause.is(kUnknownWord) && error.cause.contains(kKeyNoun)) return place.key;
    const QString word = quoted.match(toQString(error.cause.english())).captured(1);
    const auto offset = static_cast<int>(textInSpan(text, place.value).indexOf(place.container ? '"' + word + '"' : word));
    if (word.isEmpty() || offset < 0) return place.container ? place.key : place.value;
    const int begin = place.value.begin + offset + (place.container ? 1 : 0);
    return {begin, begin + static_cast<int>(word.size())};
}

std::string pathAtPosition(const QString& text, int position) {
    static const QRegularExpression parameter(R"([\[,]\s*([\w-]+)\s*=[^,\]]*)");
    for (const JsonPlace& place : jsonPlaces(text)) {
        if (place.container || position < place.key.begin || position > place.value.end) continue;
        const QString value = textInSpan(text, place.value),
                      owner = place.path.endsWith(".use") ? place.path.chopped(4) : place.path;
        const int inside = position - place.value.begin;
        for (const QRegularExpressionMatch& match : parameter.globalMatch(value))
            if (inside > match.capturedStart() && inside <= match.capturedEnd())
                return (owner + '.' + match.captured(1)).toStdString();
        return place.path.toStdString();
    }
    return {};
}

}  // namespace loom
