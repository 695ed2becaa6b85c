// The cluster editor: racks, nodes and links as a drawing, a table and a form.
#pragma once

#include "app/features/editor/drawing/editor_page.h"

namespace loom {

class LiveSpecEditor;

class ClusterPage : public EditorPage {
    Q_OBJECT

public:
    explicit ClusterPage(Studio* studio);

protected:
    void place(const QString& tool, QPointF at, const ItemList& frame) override;
    void connectItems(const ItemList& ends, QPointF at) override;
    [[nodiscard]] DraftEdit::Change duplicating() const override;
    [[nodiscard]] DraftEdit::Change pasting(const CopiedParts& copied) const override;
    [[nodiscard]] DraftEdit::Change deleting() const override;
    void startFrom(const NamedSpec& start) override;
    void showSource() override;
    void showSelection() override;

private:
    static EditorSetup setup();
    QWidget* makeShapes();
    QWidget* makeModels();
    void usePlatform(const QString& title, const PlatformSource& source);
    void drop(QPointF offset, std::size_t frame);
    void nudge(QPointF offset);
    void align();
    void tidyUp();
    void cutInRun();

    SourcePanel* shapes_ = nullptr;
    LiveSpecEditor *network_ = nullptr, *compute_ = nullptr;
    QAction *align_, *cut_;
    int nudges_;  // the merge key of arrow keys on this selection
};

}  // namespace loom
