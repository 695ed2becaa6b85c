// std::from_chars for doubles, which libc++ lacks before version 20. The build for browsers puts this before every source,
// and no file includes it.

#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>

#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 200000
namespace std {

// strtod also takes blanks, a plus sign and hexadecimal numbers, so it gets only the letters of a decimal one.
inline from_chars_result from_chars(const char* first, const char* last, double& value,
                                    chars_format format = chars_format::general) {
    const string_view text(first, last - first), letters = "eE0123456789.+-infatyINFATY";
    const string word(text.substr(0, text.find_first_not_of(letters.substr(format == chars_format::fixed ? 2 : 0))));
    char* end = nullptr;
    errno = 0;
    const double read = strtod(word.c_str(), &end);
    if (end == word.c_str() || word[0] == '+') return {first, errc::invalid_argument};
    const char* behind = first + (end - word.c_str());
    if (errno == ERANGE && (read == 0 || isinf(read))) return {behind, errc::result_out_of_range};
    value = read;
    return {behind, errc{}};
}

}  // namespace std
#endif
