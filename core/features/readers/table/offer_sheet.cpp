#include "core/features/readers/table/offer_sheet.h"

#include <nlohmann/json.hpp>
#include <set>

#include "core/base/join.h"
#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/features/readers/table/log_table.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {
namespace {

using TitleWords = std::initializer_list<std::string_view>;

bool hasAny(const std::string& text, TitleWords words) {
    return ranges::any_of(words, [&](std::string_view word) { return text.find(word) != std::string::npos; });
}

// The key of a recurring price whose period the text names; null if it names none.
const char* keyOfPeriod(const std::string& text) {
    return hasAny(text, {"hour", "/h", "时"})                     ? "perHour"
           : hasAny(text, {"month", "/mo", "月"})                 ? "perMonth"
           : hasAny(text, {"year", "annual", "/y", "p.a.", "年"}) ? "perYear"
                                                                  : nullptr;
}

// Empty if the text has neither the sign nor the code of a currency.
std::string currencyIn(const std::string& text) {
    for (const char* word : {"EUR", "USD", "GBP", "CNY", "RMB", "CHF", "JPY", "CAD", "AUD", "INR", "SEK", "NOK",
                             "DKK", "PLN", "CZK", "SGD", "HKD", "KRW", "BRL", "€",   "$",   "£",   "元",  "¥"})
        if (text.find(word) != std::string::npos) return currencyCode(word);
    return {};
}

// The key of the price list that a column gives, "money" for any price, or empty. The first rule that fits counts.
std::string keyOfTitle(std::string_view written) {
    const std::string title = lowerCase(trim(plainTyped(written))), word(trim(title.substr(0, title.find_first_of("(["))));
    const auto is = [&](TitleWords words) { return ranges::count(words, word) > 0; };
    if (hasAny(title, {"life", "depreciat", "寿命", "年限"}) || is({"years", "months"})) return "lifetime";
    if (hasAny(title, {"reclaim", "interrupt", "回收"})) return "reclaimEvery";
    const bool namesMoney =
        hasAny(title, {"price", "cost", "rent", "purchase", "capex", "opex", "running", "fee", "价", "费", "租"}) ||
        !currencyIn(std::string(written)).empty();
    const bool isRecurring =
        keyOfPeriod(title) != nullptr &&
        (word.starts_with("per ") || word.starts_with("每") || is({"hourly", "monthly", "yearly", "annual"}) ||
         hasAny(title, {"support", "maint", "power", "energy", "electric", "licen", "hosting", "维保"}));
    if (namesMoney || isRecurring)
        return hasAny(title, {"date", "core", "gpu", "cpu", "total", "/gb", "kw", "watt", "(w)", "%", "current"}) ? "" : "money";
    if (is({"cores", "core", "vcpu", "vcpus", "cpu", "cpus", "cpu cores", "核数", "核心数"})) return "cores";
    if (is({"gpu", "gpus", "gpu count", "gpu 数", "gpu数"})) return "gpus";
    if (word.starts_with("mem") || word.starts_with("ram") || word.starts_with("内存")) return "memory";
    if (is({"name", "offer", "quote", "type", "instance", "instance type", "model", "node", "server", "名称", "型号"}))
        return "name";
    if (is({"terms", "spot", "竞价"})) return "terms";
    if (is({"currency", "货币", "币种"})) return "currency";
    if (is({"date", "日期"})) return "date";
    return is({"source", "vendor", "supplier", "provider", "来源", "供应商"}) ? "source" : "";
}

// From the first digit or sign to the last digit.
std::string_view numberIn(std::string_view cell) {
    const std::size_t first = cell.find_first_of("-0123456789"), last = cell.find_last_of("0123456789");
    return last == std::string_view::npos ? cell : cell.substr(first, last + 1 - first);
}

// The factor that a title states, as "kEUR" does.
double scaleOfTitle(const std::string& title) {
    if (hasAny(title, {"万"})) return 1e4;
    if (hasAny(title, {"million", "meur", "m€", "musd", "m$"})) return 1e6;
    return hasAny(title, {"thousand", "000", "千", "keur", "k€", "€k", "teur", "t€", "kusd", "k$", "$k", "k£", "£k", "kchf",
                          "(k)", "(k "})
               ? 1e3
               : 1;
}

// The factor that a cell states behind its number. None if it has other words than a currency and a period.
std::optional<double> scaleOfCell(const std::string& cell) {
    const std::string_view number = numberIn(cell);
    const auto at = static_cast<std::size_t>(number.data() - cell.data());
    std::string behind(trim(cell.substr(at + number.size())));
    double scale = 1;
    for (const auto& [word, factor] : {std::pair<std::string_view, double>("万", 1e4), {"千", 1e3}, {"k", 1e3}, {"M ", 1e6}})
        if (scale == 1 && (behind + ' ').starts_with(word))
            std::tie(scale, behind) = std::pair(factor, (behind + ' ').substr(word.size()));
    std::string rest = lowerCase(cell.substr(0, at) + ' ' + behind);
    const std::string code = lowerCase(currencyIn(cell));
    if (const std::size_t found = rest.find(code); found != std::string::npos) rest.erase(found, code.size());
    for (const std::string_view word :
         {"€",  "$",  "£",  "元",  "¥",  "rmb", "per", "hour", "month", "year", "p.a.", "小时", "时",
          "月", "年", "每", "/hr", "/h", "/mo", "/yr", "/y",   "/",     " an ", " a ",  ",-"})
        if (const std::size_t found = rest.find(word); found != std::string::npos) rest.replace(found, word.size(), " ");
    return trim(rest).empty() ? std::optional(scale) : std::nullopt;
}

class OfferSheetReader {
public:
    explicit OfferSheetReader(const SheetRows& heading)
        : titles_(heading.cells()), rows_(heading), numbers_(heading.separator()) {
        for (const std::string& title : titles_) {
            const std::string key = keyOfTitle(title);
            keys_.push_back(key == "money" || ranges::count(keys_, key) == 0 ? key : "");
        }
        for (SheetRows all = rows_; all.next();)
            for (std::size_t i = 0; i < keys_.size(); ++i)
                if (keys_[i] == "money" || keys_[i] == "memory") numbers_.learn(numberIn(all.cell(i)));
    }

    // `above` stands before the sheet's first row. A row above the heading may state the date, source or currency of all offers.
    Result<std::string> read(SheetRows above, Messages& warnings) {
        while (above.next() && above.line() < rows_.line()) {
            const std::string key = keyOfTitle(above.cell(0).substr(0, above.cell(0).find(':'))),
                              cell = plainTyped(above.cell(1));
            const bool isOfSheet = key == "date" || key == "source" || (key == "currency" && !currencyIn(cell).empty());
            if (above.cells().size() != 2 || !isOfSheet || !readFactOfSheet(key, key == "currency" ? currencyIn(cell) : cell))
                warnings.push_back(Message("line %1, above the heading, is not used", {above.line()}));
        }
        std::set<std::string> names;
        while (rows_.next()) {
            const std::string line = "line " + std::to_string(rows_.line());
            if (rows_.cells().size() > titles_.size()) return failureAt(line, "the row has more cells than the heading");
            if (const std::size_t column = columnOfOpenPrice(); column < keys_.size()) {
                warnings.push_back(Message(kOfferWithOpenPrice, {nameOfRow(), rows_.cell(column)}));
                continue;
            }
            nlohmann::ordered_json& row = list_["nodes"].emplace_back(nlohmann::ordered_json::object());
            for (std::size_t i = 0; i < keys_.size(); ++i)
                if (const Status read = statesNothing(rows_.cell(i)) ? Done{} : readCell(i, row); !read)
                    return failureAt(line, "'%1': %2", {titles_[i], read.error().cause});
            if (!row.contains("name") || !row.contains("cores")) return failureAt(line, "an offer needs a name and its cores");
            if (!names.insert(row["name"]).second) return failureAt(line, "an earlier offer has the same name");
            if (ranges::none_of(TitleWords{"purchase", "perHour", "perMonth", "perYear"},
                                [&](std::string_view key) { return row.value(std::string(key), 0.0) > 0; }))
                return failureAt(line, "the offer has neither a price nor a rent");
            const bool isBought = std::exchange(statesPrice_, false);
            if (!std::exchange(statesRent_, false) && !isBought)
                return failureAt(line, "the offer has a running cost, but no price");
            if (!isBought && row.contains("lifetime"))
                return failureAt(line, "the offer has a lifetime, but no price; leave out the lifetime of a rental");
            if (!isBought && row.contains("purchase")) row["lifetime"] = kLongestLifetime / kMonthsInYear;
            if (!row.contains("perHour") && !row.contains("perMonth") && !row.contains("perYear"))
                warnings.push_back(Message("'%1' has no running cost", {row["name"].get<std::string>()}));
        }
        if (names.empty()) return failure("the table has no offers");
        // The title of a column that no row fills decides only if nothing else names a currency.
        for (const std::string& title : titles_)
            if (currencies_.empty() && !currencyIn(title).empty()) currencies_.insert(currencyIn(title));
        if (currencies_.size() > 1) return failure("the prices are in %1; convert them into one", {joinTexts(currencies_, ", ")});
        if (currencies_.empty()) warnings.push_back(Message("no currency is named, so EUR is assumed"));
        list_["currency"] = currencies_.empty() ? "EUR" : *currencies_.begin();
        for (const std::string& terms : otherTerms_)
            warnings.push_back(
                Message("the terms '%1' are taken not to mean a spot offer; write 'spot' or 'yes' for one", {terms}));
        if (!dates_.empty()) list_["date"] = *dates_.begin();
        if (!sources_.empty()) list_["source"] = joinTexts(sources_, ", ");
        for (std::size_t i = 0; i < keys_.size(); ++i)
            if (keys_[i].empty() && !titles_[i].empty()) warnings.push_back(Message("the column '%1' is not used", {titles_[i]}));
        return list_.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    }

private:
    [[nodiscard]] std::string_view nameOfRow() const {
        return rows_.cell(static_cast<std::size_t>(ranges::find(keys_, "name") - keys_.begin()));
    }

    // Of the first price that the vendor has yet to name; else the number of columns.
    [[nodiscard]] std::size_t columnOfOpenPrice() const {
        for (std::size_t i = 0; i < keys_.size(); ++i)
            if (const std::string cell = lowerCase(rows_.cell(i));
                keys_[i] == "money" && cell.find_first_of("0123456789") == std::string::npos &&
                hasAny(cell, {"request", "quot", "contact", "call", "ask", "pending", "tbd", "tbc", "tba", "poa", "anfrage", "?",
                              "询价", "面议", "待定"}))
                return i;
        return keys_.size();
    }

    // The separator settles the decimal mark where no cell shows it.
    [[nodiscard]] Result<double> number(std::string_view cell, const std::string& unit = {},
                                        Dimension dimension = Dimension::number) const {
        if (Result<double> value = numbers_.read(cell, unit, dimension)) return value;
        SheetNumbers usual = numbers_;
        usual.learn(rows_.separator() == ';' ? "0,5" : "0.5");
        return usual.read(cell, unit, dimension);
    }

    // Recurring prices of the same period add up, such as power and support.
    Status readMoney(const std::string& title, const std::string& cell, nlohmann::ordered_json& row) {
        const std::string smallTitle = lowerCase(title);
        const char* key = keyOfPeriod(lowerCase(cell)) ? keyOfPeriod(lowerCase(cell)) : keyOfPeriod(smallTitle);
        const bool isRunning = hasAny(smallTitle, {"running", "opex", "operat", "power", "support", "maint", "运", "维"});
        const bool namesOtherPeriod =
            hasAny(smallTitle, {"day", "week", "quarter"}) ||
            (key != nullptr && scaleOfTitle(smallTitle) == 1 && smallTitle.find_first_of("23456789") != std::string::npos);
        if (namesOtherPeriod || (key == nullptr && (isRunning || hasAny(smallTitle, {"rent", "租"}))))
            return failure("say whether this is for an hour, a month or a year, as in 'rent per month'");
        const std::optional<double> ofCell = scaleOfCell(cell);
        if (!ofCell) return failure("'%1' is not an amount of money, such as 50 EUR", {cell.substr(0, 80)});
        const double scale = *ofCell * scaleOfTitle(smallTitle);
        // Only hourly prices have three decimals.
        const bool isSum = scale == 1 && (key == nullptr || key != std::string_view("perHour"));
        const Result<double> amount = number(isSum ? withoutThousandsMark(numberIn(cell)) : std::string(numberIn(cell)));
        if (!amount) return amount.error();
        statesRent_ = statesRent_ || (key != nullptr && !isRunning && *amount > 0);
        const bool isPrice = key == nullptr && *amount > 0 && !hasAny(smallTitle, {"fee", "setup", "install", "shipping"});
        if (isPrice && std::exchange(statesPrice_, true)) return failure("an earlier column already has the purchase price");
        for (const std::string& currency : {currencyIn(cell), currencyIn(title)})
            if (!currency.empty()) currencies_.insert(currency);
        if (key == nullptr) key = "purchase";
        if (*amount > 0) row[key] = row.value(key, 0.0) + (scale == 1 ? *amount : std::round(*amount * scale * 100) / 100);
        return Done{};
    }

    Status readCell(std::size_t column, nlohmann::ordered_json& row) {
        const std::string &key = keys_[column], title = plainTyped(titles_[column]);
        std::string cell = plainTyped(rows_.cell(column));
        const std::string small = lowerCase(cell);
        if (key == "money") return readMoney(title, cell, row);
        if (key == "cores" || key == "gpus") {
            const Result<double> count = number(key == "cores" && small.ends_with("vcpus") ? numberIn(cell) : cell);
            if (!count || *count != std::floor(*count) || *count > 1e6 || *count < (key == "cores" ? 1 : 0))
                return failure("'%1' is not a whole number", {cell});
            row[key] = static_cast<std::uint32_t>(*count);
        } else if (key == "memory" || key == "reclaimEvery") {
            const Result<double> amount = key == "memory" ? number(cell, memoryUnitOf(lowerCase(title)), Dimension::memory)
                                                          : number(cell, "h", Dimension::time);
            if (!amount) return amount.error();
            if (*amount > 0) row[key] = *amount;
            if (key != "memory") row["terms"] = "spot";
        } else if (key == "lifetime") {
            std::ranges::replace(cell, ',', '.');
            const bool inMonths = isBareNumber(cell) && hasAny(lowerCase(title), {"month", "月"});
            const Result<double> months = parseMonths(inMonths ? cell + " months" : cell);
            if (!months) return months.error();
            row[key] = *months / kMonthsInYear;
        } else if (key == "terms") {
            if (ranges::count(TitleWords{"spot", "yes", "true", "y", "x", "1", "preemptible", "是"}, small) > 0)
                row[key] = "spot";
            else if (ranges::count(TitleWords{"no", "n", "false", "0", "on-demand", "on demand", "否"}, small) == 0)
                otherTerms_.insert(cell);
        } else if (key == "name") {
            std::ranges::replace_if(
                cell, [](char c) { return std::string_view(kNotInOfferNames).find(c) != std::string_view::npos; }, '-');
            row[key] = cell;
            if (hasAny(small, {"spot"}) && ranges::count(keys_, "terms") == 0) row["terms"] = "spot";
        } else {
            return readFactOfSheet(key, cell);
        }
        return Done{};
    }

    // These go into the list at the end, because a new key there moves the row that is being read.
    Status readFactOfSheet(const std::string& key, const std::string& cell) {
        if (key == "date") {
            if (!parseWallTime(cell.size() == 7 ? cell + "-01" : cell)) return failure("write the date as 2026-03-02 or 2026-03");
            dates_.insert(cell);
        } else if (key == "currency") {
            currencies_.insert(currencyCode(cell));
        } else if (key == "source") {
            sources_.insert(cell);
        }
        return Done{};
    }

    // Makers of memory write GB for 2^30 bytes.
    static std::string memoryUnitOf(const std::string& title) {
        return hasAny(title, {"mb", "mib"}) ? "MiB" : hasAny(title, {"tb", "tib"}) ? "TiB" : "GiB";
    }

    std::vector<std::string> titles_, keys_;
    SheetRows rows_;
    SheetNumbers numbers_;
    std::set<std::string> currencies_, dates_, sources_, otherTerms_;
    nlohmann::ordered_json list_;
    bool statesPrice_ = false;  // the row has a single payment that is not called a fee
    bool statesRent_ = false;   // the row has a recurring price that is not called a running cost
};

using OfferJson = nlohmann::ordered_json;
constexpr const char* kPricesOfParts[]{"perCoreHour", "perDeviceHour", "perGigabyteHour"};

OfferJson parsedPriceList(const std::string& list) { return list.empty() ? OfferJson::object() : OfferJson::parse(list); }

std::string cellOfOffer(const OfferJson& row, const std::string& key) {
    if (!row.contains(key) || (key == "terms" && row[key] != "spot")) return {};
    if (row[key].is_string()) return row[key].get<std::string>();
    const double value = row[key].get<double>();
    if (key == "memory") return formatNumber(value / (1 << 30), 9) + " GiB";
    return key == "reclaimEvery" ? formatStatedDuration(value) : formatNumber(value, 12);
}

}  // namespace

Result<std::string> pricesOfOfferSheet(std::string_view content, Messages& warnings) {
    if (content.starts_with("PK")) return failure("a workbook cannot be read; save its sheet as CSV");
    std::string decoded;
    const Result<std::string_view> text = sheetAsUtf8(content, guessEncoding(content), decoded);
    if (!text) return text.error();
    const std::optional<SheetRows> heading = findHeadingRow(*text, [](const std::vector<std::string>& titles) {
        return ranges::all_of(TitleWords{"name", "cores", "money"},
                              [&](std::string_view key) { return ranges::count(titles, key, keyOfTitle) > 0; });
    });
    if (!heading)
        return failure("expected JSON, or a table of offers with the columns 'name', 'cores', and 'price' or 'rent per month'");
    return OfferSheetReader(*heading).read(SheetRows(*text, heading->separator()), warnings);
}

std::vector<std::string> cellsOfOffers(const std::string& list, const std::vector<double>& monthly) {
    std::vector<std::string> cells;
    for (OfferJson row : parsedPriceList(list).value("nodes", OfferJson::array())) {
        if (!row.contains("cores")) continue;
        if (ranges::any_of(kPricesOfParts, [&](const char* each) { return row.contains(each); })) {
            for (const char* other : {"perMonth", "perYear"}) row.erase(other);
            row["perHour"] = monthly.at(cells.size() / std::size(kOfferKeys)) / kHoursInMonth;
        }
        for (const char* key : kOfferKeys) cells.push_back(cellOfOffer(row, key));
    }
    return cells;
}

std::string withEditedOffers(const std::string& list, const std::string& edited) {
    OfferJson all = parsedPriceList(list);
    const OfferJson made = parsedPriceList(edited);
    OfferJson rows = made.value("nodes", OfferJson::array());
    for (OfferJson row : all.value("nodes", OfferJson::array())) {
        if (!row.contains("cores")) {
            rows.push_back(row);
            continue;
        }
        const auto same = std::find_if(rows.begin(), rows.end(),
                                       [&](const OfferJson& each) { return each.value("name", "") == row.value("name", ""); });
        if (same == rows.end()) continue;
        for (const char* key : kOfferKeys) row.erase(key);
        for (const char* key : kPricesOfParts) row.erase(key);
        same->update(row);
    }
    all.update(made);
    all["nodes"] = rows;
    return !rows.empty() || all.contains("traffic") || all.contains("storage") || all.contains("electricity") ? all.dump() : "";
}

}  // namespace loom
