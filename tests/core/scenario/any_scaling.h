// Any value of the keys "autoscaler" and "failures.spot", inside a RapidCheck property.
#pragma once

#include <rapidcheck.h>

#include "core/scenario/scenario.h"

namespace loom::test {

inline Autoscaling anyAutoscaling() {
    Autoscaling out;
    if (*rc::gen::arbitrary<bool>()) return out;
    out.rule = Spec{*rc::gen::element<std::string>("hpa", "spark"), {{"max", std::to_string(*rc::gen::inRange(1, 99))}}};
    out.pools.resize(*rc::gen::inRange<std::size_t>(0, 3));
    for (NodePool& pool : out.pools) {
        pool = {.nodes = *rc::gen::element<std::string>("*", "n1..n3 gpu"),
                .least = *rc::gen::inRange(0U, 3U),
                .priority = *rc::gen::inRange(-2, 3) / 2.0};
        if (*rc::gen::arbitrary<bool>()) pool.most = *rc::gen::inRange(0U, 9U);
        if (*rc::gen::arbitrary<bool>()) pool.startup = *rc::gen::inRange(0, 9000) / 8.0;
    }
    return out;
}

inline std::vector<SpotReclaims> anySpotReclaims() {
    std::vector<SpotReclaims> out(*rc::gen::inRange<std::size_t>(0, 3));
    for (SpotReclaims& spot : out) {
        spot.nodes = *rc::gen::element<std::string>("*", "spot");
        spot.every = *rc::gen::element(0.0, 7200.0, 1.5);
        spot.at.assign(*rc::gen::inRange<std::size_t>(spot.every == 0 ? 1 : 0, 3), *rc::gen::inRange(0, 9000) / 8.0);
        spot.notice = *rc::gen::element(0.0, 30.0, 120.0);
        spot.back = *rc::gen::element(spot.back, Time::zero(), Time::never());
    }
    return out;
}

}  // namespace loom::test
