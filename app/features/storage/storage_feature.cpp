// A store's form in the editor, and what the shared views say of its blocks.
#include <QBoxLayout>

#include "app/common/course/view_needs.h"
#include "app/features/editor/build/failures_page.h"
#include "app/features/editor/editor_hooks.h"
#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/page/run_pane.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/storage/course/block_history.h"
#include "app/features/storage/replica_map.h"
#include "app/features/storage/storage_sentences.h"
#include "app/features/storage/storage_text.h"
#include "app/frame/feature.h"
#include "app/session/document/follow_list.h"
#include "app/session/engine/failure_ledger.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/timecanvas/time_canvas.h"
#include "core/base/ranges.h"
#include "core/features/storage/storage.h"
#include "core/features/storage/storage_registry.h"

namespace loom {

namespace {

QString describeBlocksOn(const ViewState& state, NodeId node) {
    const auto* history = dynamic_cast<const BlockHistory*>(state.failures().store());
    if (history == nullptr) return {};
    const StorageState& now = history->blocksAfter(state.replay()->position());
    QStringList parts{TroubleText::tr("%Ln block(s)", nullptr, static_cast<int>(now.copiesOn(node))),
                      quantityText(now.bytesOn(node), Dimension::bytes)};
    if (now.standing(node) == NodeStanding::silent) parts << TroubleText::tr("the name server has not missed its heartbeats yet");
    if (now.standing(node) == NodeStanding::stale) parts << TroubleText::tr("marked stale by the name server");
    if (now.standing(node) == NodeStanding::dead) parts << TroubleText::tr("marked dead by the name server");
    if (now.nameServer() == node) parts << TroubleText::tr("it is the name server");
    return listed(parts);
}

template <QString (*text)(const Record&, const Scenario&)>
QString textOfStoreRecord(const Record& record, const Scenario& scenario) {
    return isStorageRecord(record) || record.kind == RecordKind::objectRequest ? text(record, scenario) : QString();
}

void addLostFiles(const Run& run, FailureLedger& ledger) {
    const StorageLayout* layout = run.scenario->part<StorageLayout>().get();
    if (layout == nullptr) return;
    const StorageHistory history = storageHistoryOf(*layout, *run.trace);
    if (history.lostFiles.empty()) return;
    ledger.dataLostAt = history.lostFiles.front().at;
    ledger.dataMadeAgain = ranges::all_of(history.lostFiles, &LostFile::madeAgain);
    ledger.lostBlocks = history.lostBlocks;
    ledger.lostBytes = history.lostBytes;
}

void addRedundancySlider(const ScenarioFile& file, std::vector<std::string>& keys) {
    if (const std::optional<Spec>& store = file.of<Storage>().use; store && store->name == kFileSystemName)
        keys.emplace_back(store->find("code") != nullptr && *store->find("code") == "rs" ? "storage.parity" : "storage.replicas");
}

void followStorageLists(std::string& path, const ScenarioFile& before, const ScenarioFile& after) {
    followList(path, "storage.files.", before.of<Storage>().files, after.of<Storage>().files);
    followList(path, "storage.reads.", before.of<Storage>().reads, after.of<Storage>().reads);
}

void addStorageForm(FailuresPage& page) {
    QBoxLayout* column = page.addForm("store", FailuresPage::tr("Storage"));
    page.addSection(column, FailuresPage::tr("Data storage"), storeSentences);
    page.addSection(column, {}, [&page](const ScenarioFile& shown) { return storedFileSentences(shown, page.exampleNode()); });
}

bool fillPaneWithReplicas(RunPane& pane, LessonPlayer& player) {
    const RunPtr& run = player.stage().runs()[pane.index()].run;
    if (!run || !player.stop()->views.contains("replicas") || unmetNeedOfView("replicas", *run->scenario) != nullptr)
        return false;
    auto* picture = new QWidget;
    auto* row = new QHBoxLayout(picture);
    row->setContentsMargins(0, 0, 0, 0);
    auto* replicas = new ReplicaMap(&player.stage().stateOf(pane.index()));
    TimeCanvas* schedule = pane.makeSchedule();
    for (const auto& [view, share] : {std::pair<QWidget*, int>(replicas, 3), {schedule, 2}}) {
        view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        row->addWidget(view, share);
    }
    pane.setPicture({.widget = picture, .canvas = schedule});
    return true;
}

}  // namespace

Feature storageFeature() {
    Feature feature;
    feature.describeHoldings = describeBlocksOn;
    feature.subjectOfRecord = textOfStoreRecord<StorageText::subject>;
    feature.describeRecord = textOfStoreRecord<StorageText::detail>;
    feature.addLosses = addLostFiles;
    feature.addFailureSliders = addRedundancySlider;
    feature.followLists = followStorageLists;
    feature.of<EditorHooks>().addFailureForm = addStorageForm;
    feature.addDifferences = [](const ScenarioFile& file, const ScenarioFile& other, QStringList& phrases) {
        if (file.of<Storage>() != other.of<Storage>()) phrases << QCoreApplication::translate("RunWords", "changed storage");
    };
    feature.of<LessonHooks>().fillPane = fillPaneWithReplicas;
    feature.addParts("failures",
                     {{.key = "store", .english = QT_TRANSLATE_NOOP("Views", "Data storage"), .after = "safeguards"}});
    return feature;
}

}  // namespace loom
