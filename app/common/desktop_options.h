// The options of clusterloom-gui: one table for the program itself, its manual page and the shells' completion.
#pragma once

#include <array>

namespace loom {

struct DesktopOption {
    const char* name;
    const char* value;  // the placeholder for the value in help texts; null for a flag
    const char* help;
    const char* words;  // the accepted values, separated by spaces; null if any value is accepted
};

inline constexpr auto kDesktopOptions = std::to_array<DesktopOption>({
    {"screenshot", "FILE", "render the window into FILE (.png, .svg, .pdf) and exit", nullptr},
    {"at", "T", "moment the picture or figure shows, such as 12.5 or \"300 ms\"", nullptr},
    {"select", "NAME", "task or node the picture explains", nullptr},
    {"size", "WxH", "size of the window and its picture (1600x960)", nullptr},
    {"network", nullptr, "the picture shows the network and explains its busiest link", nullptr},
    {"view", "NAME", "page or panel to show; an unknown name lists all",
     "start build workflow failures scheduler text watch overview graph compare script answers tournament plan"},
    {"play", nullptr, "without a scenario, play the first example instead of showing the start page", nullptr},
    {"lesson", "LESSON", "play a lesson: its number or name in the course, or its file", nullptr},
    {"step", "N", "step of the lesson to begin at; N.2 is its second screen, such as the answer", nullptr},
    {"allow", "FILE", "let this file of Python run, if the scenario names it; repeatable", nullptr},
    {"dark", nullptr, "dark theme", nullptr},
    {"lang", "CODE", "language: en or zh_CN", "en zh_CN"},
    {"figure", "NAME", "write only this figure and exit; an unknown name lists all",
     "timeline graph cluster network compare programs system frontier charts"},
    // All that follow need --figure.
    {"out", "FILE", "where the figure goes (.pdf, .svg, .png)", nullptr},
    {"width", "LENGTH", "width of the figure: 85mm, 3.3in, 1920px (170mm)", nullptr},
    {"height", "LENGTH", "height of the figure without its caption (automatic)", nullptr},
    {"dpi", "N", "resolution of a PNG whose width is not in px (300)", nullptr},
    {"text-size", "POINTS", "size of the figure's text (7 in one column, 8 in two)", nullptr},
    {"font", "FAMILY", "font of the figure; FAMILY,SIZE also sets the window's font size", nullptr},
    {"caption", "TEXT", "text under the figure; empty for none (the page's headline)", nullptr},
    {"show-command", nullptr, "print the command under the figure; its metadata always holds it", nullptr},
    {"range", "T..T", "time range of --frames, or of a figure with a time axis (the whole run)", nullptr},
    {"frames", "N", "write N numbered files that follow the playback over the range, for an animation", nullptr},
    {"color-by", "WHAT", "what the colours of the figure's tasks mean", "state kind node workload user queue wait"},
    {"baseline", "FILE", "saved run drawn thin above the figure's run, or none (the run without its crashes)", nullptr},
    {"compare", "WHO", "a pane of the page Compare: a scheduler, or RUN.loom=NAME; once for each pane", nullptr},
    {"set", "NAME=VALUE", "an option of the figure's view, as the export dialog names it", nullptr},
});

}  // namespace loom
