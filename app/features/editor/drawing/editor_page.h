// What the cluster editor and the workflow editor share: tools, drawing, table and form around one selection.
#pragma once

#include <vector>

#include "app/features/editor/build/build_page.h"
#include "app/features/editor/drawing/copied_parts.h"
#include "app/features/editor/drawing/edit_queue.h"
#include "app/features/editor/drawing/tool_palette.h"
#include "core/base/function.h"

class QGridLayout;
class QHBoxLayout;
class QLabel;

namespace loom {

class NameTyping;
class PropertyForm;
class PropertyTable;
class ScenarioNameForm;
class TransferEffect;

struct EditorSetup {
    QString drawingKey{}, tableKey{}, changesKey{};  // keys in the view table
    std::vector<DrawingTool> tools{};
    std::vector<NamedSpec> starts{};
    QString hint{};
    EditQueue::MakeDraft makeDraft = nullptr;
    FilePtr blank{};           // the file that is edited while there is no document
    QString connectionsKey{};  // of the table of connections; empty if there is none
};

class EditorPage : public BuildPage {
    Q_OBJECT

public:
    ~EditorPage() override;

    bool applyEdits() override;
    [[nodiscard]] bool idle() const override;
    void finishRendering() override;
    // Adds the parts as one step of undo. They must be of the kind that the page draws.
    void paste(const CopiedParts& copied);

protected:
    EditorPage(Studio* studio, const EditorSetup& setup);

    // Null until the first one is made; the canvas is empty until then.
    [[nodiscard]] const DraftPtr& draft() const { return draft_; }
    [[nodiscard]] DiagramCanvas* canvas() const { return canvas_; }
    [[nodiscard]] EditQueue& queue() { return queue_; }
    // The selected items that are connections, or those that are not.
    [[nodiscard]] ItemList selected(bool connections) const;
    void submit(DraftEdit change) { queue_.submit(std::move(change), draft_); }
    // An entry of the canvas's menu, whose key works while the canvas has the focus.
    QAction* addCommand(const QString& name, const QString& text, const QKeySequence& key, const Function<void()>& action);
    // A button below the form, shown while the action is enabled.
    void addButton(QAction* action);
    // Submits the parameters that are typed but still wait for a pause.
    void flushParameters();
    void chooseFile(const QString& filters, const Function<void(const QString&)>& use);

    // `tool` is a key of the palette; `frame` is the item of the frame at `at`, or empty.
    virtual void place(const QString& tool, QPointF at, const ItemList& frame) = 0;
    // Two items, or one from which a line was drawn to the empty place `at`.
    virtual void connectItems(const ItemList& ends, QPointF at) = 0;
    [[nodiscard]] virtual DraftEdit::Change duplicating() const = 0;
    [[nodiscard]] virtual DraftEdit::Change pasting(const CopiedParts& copied) const = 0;
    [[nodiscard]] virtual DraftEdit::Change deleting() const = 0;
    virtual void startFrom(const NamedSpec& start) = 0;
    // Called when the draft matches the document and no edit is queued.
    virtual void showSource() = 0;
    virtual void showSelection();

    void showDocument() override;
    void showResult() override;
    bool event(QEvent* event) override;

private:
    QWidget* makeSide(const EditorSetup& setup);
    void makeEmptyState(const EditorSetup& setup);
    void addCommands(const EditorSetup& setup);
    void connectCanvas(const EditorSetup& setup);
    void connectTable(PropertyTable* table);
    void copySelection();
    void placeWithTool(QPointF at, std::size_t frame);
    void setValue(const DraftPtr& seen, const DraftProperty& property, const ItemList& items, const QVariant& value);
    void showOutcome(const EditOutcome& outcome);
    void showRefusal(const QString& cause);
    void showTotals();

    DraftPtr draft_;
    QString plainTool_;  // the tool that a double click uses
    ToolPalette* palette_;
    DiagramCanvas* canvas_;
    std::vector<PropertyTable*> tables_;  // of the vertices, and perhaps of the connections
    PropertyForm* form_;
    TransferEffect* effect_;
    QLabel *remark_, *totalsTitle_, *emptyText_;
    QWidget* empty_;
    ScenarioNameForm* names_;
    QGridLayout* totals_;
    QHBoxLayout* buttons_;
    NameTyping* naming_;
    QAction *connect_ = nullptr, *duplicate_ = nullptr, *copy_ = nullptr, *cut_ = nullptr, *delete_ = nullptr, *rename_ = nullptr;
    EditQueue queue_;
};

}  // namespace loom
