#pragma once
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <print>
#include <utility>

// Prints a line of JSON with these members and the processor time of the process.
// Exits without destructors, which are no part of the simulation.
template <class... Values>
[[noreturn]] void report(std::format_string<Values...> members, Values&&... values) {
  const double cpuS = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
  std::println(R"({{{},"cpuS":{}}})", std::format(members, std::forward<Values>(values)...), cpuS);
  std::fflush(stdout);
  std::_Exit(EXIT_SUCCESS);
}
