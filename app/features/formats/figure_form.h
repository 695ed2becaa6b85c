// The choices for a figure, its preview and the command that repeats it.
#pragma once

#include <QWidget>

#include "app/features/formats/figure_order.h"
#include "app/views/canvas/latest_job.h"
#include "app/views/export/figure_page.h"

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace loom {

// GUI thread; the preview is painted by a pool thread.
class FigureForm : public QWidget {
    Q_OBJECT

public:
    explicit FigureForm(const FigureStyle& style, QWidget* parent = nullptr);

    [[nodiscard]] Result<FigureStyle> chosenStyle() const;
    void setFormat(PictureFormat format);
    // The sentence is the caption until the user types another.
    void setSentence(const QString& sentence);
    // `notes` stand under the preview, after its size.
    void showFigurePage(FigurePage paper, const QStringList& notes);
    // Shows a message instead of the preview.
    void showText(const QString& text);

signals:
    void changed();

protected:
    void resizeEvent(QResizeEvent*) override { emit changed(); }

private:
    void arrange();
    void showPreset();

    QComboBox* preset_;
    QLineEdit *width_, *height_, *caption_, *command_;
    QDoubleSpinBox* textSize_;
    QSpinBox* dpi_;
    QCheckBox *withCaption_, *withCommand_, *dark_;
    QLabel *preview_, *facts_;
    LatestJob<QImage> painting_;
};

}  // namespace loom
