#include "app/rooms/build/sentence_list.h"

#include <algorithm>

#include <QBoxLayout>
#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QPushButton>
#include <QStringListModel>

#include "app/frame/controls.h"
#include "app/rooms/build/sentence_layout.h"
#include "app/session/document/json_places.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/studio/studio.h"
#include "app/views/form/quantity_edit.h"
#include "app/words/marks.h"
#include "app/words/text.h"

namespace loom {

namespace {
constexpr int kMostOfferedNames = 50;
}  // namespace

ScenarioPtr scenarioForNames(Studio& studio) {
    if (ScenarioPtr resolved = studio.scenario()) return resolved;
    return studio.view().run() ? studio.view().run()->scenario : nullptr;
}

SentenceList::SentenceList(Studio* studio, QWidget* parent) : QWidget(parent), studio_(studio) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
}

void SentenceList::setSentences(std::vector<EditableSentence> sentences, const ScenarioFile& file) {
    std::vector<Row> old = std::exchange(rows_, {});
    for (EditableSentence& sentence : sentences) {
        const auto same = std::ranges::find_if(old, [&](const Row& row) { return row.sentence.key == sentence.key; });
        Row row = same != old.end() ? std::exchange(*same, {}) : makeRow(sentence);
        row.sentence = std::move(sentence);
        fill(row, file);
        layout()->removeWidget(row.widget);
        layout()->addWidget(row.widget);
        row.widget->show();
        rows_.push_back(std::move(row));
    }
    for (const Row& row : old) {
        if (row.widget == nullptr) continue;
        for (QWidget* field : row.fields) field->disconnect(this);  // losing the keyboard would commit it to what is gone
        row.widget->hide();
        row.widget->deleteLater();
    }
    chainFocus();
}

// New widgets join the end of the window's tab order, and setTabOrder passes over widgets that take no focus.
void SentenceList::chainFocus() {
    setFocusPolicy(Qt::TabFocus);
    QWidget* last = this;
    for (const Row& row : rows_) {
        for (QWidget* field : row.fields) setTabOrder(std::exchange(last, field), field);
        if (auto* remove = row.widget->findChild<QPushButton*>()) setTabOrder(std::exchange(last, remove), remove);
    }
    setFocusPolicy(Qt::NoFocus);
}

SentenceList::Row SentenceList::makeRow(const EditableSentence& sentence) {
    Row row;
    row.widget = new QWidget;
    auto* column = new QVBoxLayout(row.widget);
    auto* line = new QHBoxLayout;
    auto* flow = new SentenceLayout;
    column->setContentsMargins(sentence.remove ? QMargins(10, 8, 6, 8) : QMargins());
    column->addLayout(line);
    line->addLayout(flow, 1);
    flow->addWidget(row.words.emplace_back(new QLabel));
    for (const std::size_t index : piecesOf(sentence).order) {
        const SentenceBlank& blank = sentence.blanks[index];
        QWidget* field = row.fields.emplace_back(makeField(blank));
        field->setObjectName(toQString(blank.path.empty() ? sentence.key + "/" + std::to_string(index + 1) : blank.path));
        auto* unbroken = new QWidget;
        auto* pair = new QHBoxLayout(unbroken);
        pair->setContentsMargins(0, 0, 0, 0);
        pair->setSpacing(1);
        pair->addWidget(field);
        pair->addWidget(row.marks.emplace_back(new QLabel));
        flow->addWidget(unbroken);
        flow->addWidget(row.words.emplace_back(new QLabel));
    }
    column->addWidget(row.wrong = warningLabel());
    row.wrong->setObjectName(toQString(sentence.key + "/wrong"));
    row.wrong->setMinimumWidth(100);
    row.wrong->hide();
    if (!sentence.remove) return row;
    QPushButton* remove = linkButton(tr("Remove"));
    remove->setObjectName(toQString(sentence.key + "/remove"));
    line->addWidget(remove, 0, Qt::AlignTop);
    const QString what = sentence.removal.isEmpty() ? tr("failure removed") : sentence.removal;
    connect(remove, &QPushButton::clicked, this, [this, what, change = sentence.remove] { emit edited(what, change); });
    row.widget = cardAround(row.widget);
    return row;
}

QWidget* SentenceList::makeField(const SentenceBlank& blank) {
    if (!blank.path.empty()) {
        auto* field = new QuantityEdit({});
        field->fitToText();
        if (!blank.unsetWord.isEmpty()) field->setSpecial(kUnsetNumber, blank.unsetWord);
        connect(field, &QuantityEdit::valueEdited, this, [this, field, path = blank.path](double value) {
            emit edited(field->accessibleName() + ' ' + field->text(),
                        [&](ScenarioFile& file) { setNumber(file, path, numberOrUnset(value)); });
        });
        return field;
    }
    const auto commit = [this, title = blank.title, set = blank.set](const QString& text) {
        emit edited(labelled(title, text.left(60)), [&](ScenarioFile& file) { set(file, text); });
    };
    if (!blank.choices.isEmpty()) {
        auto* box = new QComboBox;
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        connect(box, &QComboBox::textActivated, this, commit);
        return box;
    }
    auto* field = new FieldEdit;
    field->fitToText();
    field->setCheck(blank.check);
    if (blank.names != NameKind::none) offerNames(field, blank.names);
    connect(field, &FieldEdit::committed, this, commit);
    return field;
}

void SentenceList::offerNames(QLineEdit* field, NameKind kind) {
    auto* names = new QStringListModel(field);
    field->setCompleter(new QCompleter(names, field));
    connect(field, &QLineEdit::textEdited, this, [this, names, kind](const QString& typed) {
        const ScenarioPtr scenario = scenarioForNames(*studio_);
        if (!scenario) return;
        QStringList found;
        forEachName(*scenario, kind, [&found, start = typed.toStdString()](const std::string& name) {
            if (name.starts_with(start) && name != start) found << toQString(name);
            return found.size() < kMostOfferedNames;
        });
        names->setStringList(found);
    });
}

void SentenceList::fill(const Row& row, const ScenarioFile& file) {
    SentencePieces pieces = piecesOf(row.sentence);
    for (std::size_t i = 0; i < row.words.size(); ++i) {
        const QString words = pieces.words.takeFirst();
        const int mark = i > 0 && !words.isEmpty() && words[0].isPunct() ? 1 : 0;
        if (i > 0) row.marks[i - 1]->setText(words.left(mark));
        if (i > 0) row.marks[i - 1]->setVisible(mark > 0);
        row.words[i]->setText(words.mid(mark).trimmed());
        row.words[i]->setVisible(!row.words[i]->text().isEmpty());
    }
    for (std::size_t i = 0; i < row.fields.size(); ++i) {
        const SentenceBlank& blank = row.sentence.blanks[pieces.order[i]];
        const std::optional<ScenarioNumber> number = findNumber(file, blank.path);
        row.fields[i]->setAccessibleName(number ? number->name : blank.title);
        if (auto* quantity = qobject_cast<QuantityEdit*>(row.fields[i]); quantity != nullptr && number) {
            quantity->setRange(number->range);
            quantity->setValue(number->value.value_or(kUnsetNumber));
        } else if (auto* text = qobject_cast<FieldEdit*>(row.fields[i])) {
            text->setShown(blank.text);
        } else {
            auto* box = static_cast<QComboBox*>(row.fields[i]);
            if (box->count() != blank.choices.size() || box->findText(blank.text) < 0) {
                box->clear();
                box->addItems(blank.choices);
            }
            box->setCurrentText(blank.text);
        }
    }
}

void SentenceList::showProblem() {
    const std::optional<Error>& problem = studio_->document().problem();
    const QString place = problem ? dottedPath(toQString(problem->place)) + '.' : QString();
    for (const Row& row : rows_) {
        const bool here = problem && place.startsWith(toQString(row.sentence.key) + '.');
        row.wrong->setText(here ? "⚠ " + toQString(problem->cause).left(400) : QString());
        row.wrong->setVisible(here);
    }
}

QWidget* SentenceList::firstField(const std::string& key) const {
    const auto found = std::ranges::find_if(rows_, [&](const Row& row) { return row.sentence.key == key; });
    return found == rows_.end() ? nullptr : found->fields.front();
}

}  // namespace loom
