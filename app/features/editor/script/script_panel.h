// The base of the editors of Lua. It saves and runs a script, and says where it is wrong.
#pragma once

#include <QWidget>

#include "app/session/studio/studio.h"

class QLabel;
class QMenu;
class QPushButton;
class QToolButton;

namespace loom {

class LuaEdit;

// GUI thread. The text lives in the studio's script, so nothing is lost when the panel is made anew.
class ScriptPanel : public QWidget {
    Q_OBJECT

public:
    // Asks what to do with unsaved changes; false: stay.
    bool mayDiscard();
    // Asks before changes are lost; what cannot be read is said and leaves all as it was.
    void openFile(const QString& path);
    // A new script, not saved anywhere, with the text of one of ScriptFile::templates().
    void startFrom(const QString& name);

protected:
    // The object names of its controls begin with `prefix`.
    ScriptPanel(Studio* studio, ScriptFile* script, const QString& prefix, QWidget* parent = nullptr);
    [[nodiscard]] Studio& studio() const { return *studio_; }
    [[nodiscard]] LuaEdit& edit() const { return *edit_; }
    virtual void saveAndRun();

private:
    virtual void fillTemplates(QMenu* menu);
    virtual void open();
    // Runs the scenario with the script that was just saved.
    virtual void run();
    void read(const QString& path);
    void saveAs();
    // Both empty when it is thought better of.
    [[nodiscard]] QString placeToSave();
    [[nodiscard]] QString askForPath();
    bool save(const QString& path);
    void saveAndRunAt(const QString& path);
    void refresh();

    Studio* studio_;
    ScriptFile* script_;
    LuaEdit* edit_;
    QLabel *name_, *words_;
    QToolButton* new_;
    QPushButton *open_, *save_, *saveAs_, *toMistake_;
};

}  // namespace loom
