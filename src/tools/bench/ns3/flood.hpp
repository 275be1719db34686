// The workload of ../gossip-world.ts: one flood a second from a random node of an 8-regular graph.
#pragma once
#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

#include "xoshiro.hpp"

constexpr std::uint32_t FLOODS = 60;
constexpr std::uint32_t HOP_LIMIT = 12;
constexpr double LOSS = 0.05;

inline double drawHopDelayS(Xoshiro& chance) { return 0.001 + 0.009 * chance.uniform(); }

// The edges of four random rings.
inline std::vector<std::pair<std::uint32_t, std::uint32_t>> drawEdges(std::uint32_t nodes, Xoshiro& chance) {
  std::vector<std::pair<std::uint32_t, std::uint32_t>> edges;
  std::vector<std::uint32_t> order(nodes);
  for (int ring = 0; ring < 4; ring++) {
    std::ranges::iota(order, 0);
    for (std::uint32_t last = nodes - 1; last > 0; last--) std::swap(order[last], order[chance.below(last + 1)]);
    for (std::uint32_t at = 0; at < nodes; at++) edges.emplace_back(order[at], order[(at + 1) % nodes]);
  }
  return edges;
}
