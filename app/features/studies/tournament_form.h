// The form for a tournament's schedulers, workflows, clusters and seeds.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include <QWidget>

class QGridLayout;
class QLabel;
class QMenu;

namespace loom {

class QuantityEdit;
class TournamentStudy;
struct TournamentEntry;

class TournamentForm : public QWidget {
    Q_OBJECT

public:
    explicit TournamentForm(TournamentStudy* study);

    // Why the tournament cannot start yet; empty if it can.
    [[nodiscard]] QString objection() const;

signals:
    void edited();

protected:
    void showEvent(QShowEvent* event) override;

private:
    enum Part : std::uint8_t { schedulers, workflows, clusters };

    [[nodiscard]] std::vector<TournamentEntry>& entries(Part part) const;
    [[nodiscard]] std::size_t chosen(Part part) const;
    [[nodiscard]] static QString titleOf(Part part, const TournamentEntry& entry);
    void fillMenu(Part part, QMenu* menu);
    void askForFiles(Part part);
    // `refusal` says what was wrong with `text`.
    void askForText(Part part, const QString& text, const QString& refusal = {});
    void add(Part part, const QStringList& words);
    void rebuild();
    void showCount();

    TournamentStudy* study_;
    std::array<QGridLayout*, 3> lists_{};
    QuantityEdit *seeds_, *firstSeed_;
    QLabel* count_;
};

}  // namespace loom
