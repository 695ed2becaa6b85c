// The user's own files: the place to drop or choose one, the recent ones, and why one could not be opened.
#pragma once

#include <QStringList>
#include <QWidget>

#include "core/base/result.h"

class QBoxLayout;
class QLabel;

namespace loom {

class RecentList;
class Studio;

class OwnFiles : public QWidget {
    Q_OBJECT

public:
    explicit OwnFiles(Studio* studio);

signals:
    void openRequested(const QStringList& paths);
    void drawRequested();

protected:
    void hideEvent(QHideEvent* event) override;

private:
    QBoxLayout* makeChoices();
    static QBoxLayout* makeFormats();
    // The chosen file replaces the recent file `missing`, if that is given.
    void choose(bool isFolder, const QString& missing = {});
    void showFailure(const QString& path, const Error& error);
    void clearFailure();

    Studio* studio_;
    QLabel* failure_;
    RecentList* recent_;
};

}  // namespace loom
