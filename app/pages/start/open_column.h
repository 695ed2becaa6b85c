// The user's own files: the ways to choose one, the drop area, the recent ones, and why one could not be opened.
#pragma once

#include <QStringList>
#include <QWidget>

#include "core/base/function.h"
#include "core/base/result.h"

class QLabel;

namespace loom {

class RecentList;
class Studio;

class OpenColumn : public QWidget {
    Q_OBJECT

public:
    explicit OpenColumn(Studio* studio);

    // Leaves out the names of the formats.
    void setCompact(bool compact);

signals:
    void openRequested(const QStringList& paths);
    void drawRequested();

protected:
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* openTile(const QString& name, const QString& icon, const QString& title, const QString& formats,
                      const Function<void(QWidget* tile)>& open);
    // The chosen file replaces the recent file `missing`, if that is given.
    void chooseFiles(const QString& filters, const QString& missing = {});
    void showFailure(const QString& path, const Error& error);
    void clearFailure();

    Studio* studio_;
    QLabel* failure_;
    RecentList* recent_;
    QList<QLabel*> formats_;
};

}  // namespace loom
