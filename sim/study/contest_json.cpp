#include "sim/study/contest_json.h"

#include <cmath>
#include <nlohmann/json.hpp>

#include "core/scenario/json_document.h"

namespace loom {

Json contestJson(const Contest& contest) {
    Json cases = Json::array(), standings = Json::array(), wins = Json::array(), differences = Json::array(),
         shares = Json::array();
    for (const ContestCase& one : contest.cases())
        cases.push_back(
            Json{{"name", one.name}, {"lowerBound", one.lowerBound}, {"makespans", one.makespans}, {"seeds", one.seeds}});
    const std::vector<Standing> table = contest.standings();
    for (std::size_t a = 0; a < table.size(); ++a) {
        const Standing& s = table[a];
        standings.push_back(Json{{"scheduler", contest.contestants()[a]},
                                 {"meanRank", s.meanRank},
                                 {"best", s.best},
                                 {"ratioToBest", s.meanRatio},
                                 {"ci95", s.ratio95},
                                 {"worstRatio", s.worstRatio},
                                 {"ratioToBound", s.boundRatio}});
        Json won = Json::array(), differs = Json::array(), within = Json::array();
        for (std::size_t b = 0; b < table.size(); ++b) {
            won.push_back(contest.wins(a, b));
            const PairedDifference d = contest.difference(a, b);
            differs.push_back(Json{{"mean", d.mean}, {"ci95", d.half95}});
        }
        for (const double factor : kProfileFactors) within.push_back(contest.profile(a, factor));
        wins.push_back(std::move(won));
        differences.push_back(std::move(differs));
        shares.push_back(std::move(within));
    }
    const double apart = contest.criticalDifference();
    Json json;
    json["contestants"] = contest.contestants();
    json["cases"] = std::move(cases);
    json["standings"] = std::move(standings);
    json["wins"] = std::move(wins);
    json["differences"] = std::move(differences);
    json["profile"]["factors"] = kProfileFactors;
    json["profile"]["shares"] = std::move(shares);
    json["criticalDifference"] = std::isfinite(apart) ? Json(apart) : Json();
    return json;
}

}  // namespace loom
