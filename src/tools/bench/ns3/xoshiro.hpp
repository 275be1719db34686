// xoshiro128** 1.1 (Blackman and Vigna, 2018), seeded by splitmix32. It gives the draws of ../xoshiro.ts.
#pragma once
#include <array>
#include <bit>
#include <cmath>
#include <cstdint>

class Xoshiro {
 public:
  explicit Xoshiro(std::uint32_t seed) {
    for (auto& word : state_) {
      seed += 0x9e3779b9;
      word = (seed ^ (seed >> 16)) * 0x85ebca6b;
      word = (word ^ (word >> 13)) * 0xc2b2ae35;
      word ^= word >> 16;
    }
  }

  // A draw from [0, 1) with 32 bits.
  double uniform() {
    auto& [a, b, c, d] = state_;
    const std::uint32_t result = std::rotl(b * 5, 7) * 9;
    const std::uint32_t shifted = b << 9;
    c ^= a;
    d ^= b;
    b ^= c;
    a ^= d;
    c ^= shifted;
    d = std::rotl(d, 11);
    return result * 0x1p-32;
  }

  std::uint32_t below(std::uint32_t count) { return static_cast<std::uint32_t>(uniform() * count); }

  // An exponential draw with mean 1.
  double exponential() { return -std::log(1 - uniform()); }

 private:
  std::array<std::uint32_t, 4> state_;
};
