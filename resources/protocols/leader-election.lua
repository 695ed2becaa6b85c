-- Every node sends its id round a ring, and passes on only ids above its own. The node whose id comes back
-- is the leader. No message may be lost; `raft` elects a leader despite crashes and partitions.
--
-- bug=duplicate-ids  Ids are drawn at random, and nothing keeps two nodes from drawing the same.

local function expected_messages()
  local n, harmonic = #nodes, 0
  for k = 1, n do harmonic = harmonic + 1 / k end
  if n > 1 and params.order == "random" then return n * harmonic + n end
end

program {
  description = "The node with the largest id on a ring is elected leader.",
  reference = "Chang and Roberts, An Improved Algorithm for Decentralized Extrema-Finding, 1979",
  nodes = 5, duration = 10,
  faults = {"duplicate", "delay", "reorder", "pause"},
  params = {
    -- An election takes 3 n - 1 messages with ascending ids, and n (n + 3) / 2 with descending ones.
    {name = "order", default = "random", choices = {"random", "ascending", "descending"}, help = "the order of the ids on the ring"},
    {name = "bug", default = "none", choices = {"none", "duplicate-ids"}, help = "the bug to plant"},
  },
  pictures = {{name = "uid", as = "stamp"}},
  metrics = {
    {name = "messages_per_election", of = "messages", formula = "n (1 + 1/2 + ... + 1/n) + n", expect = expected_messages},
    {name = "time_to_elect", better = "less", of = "max", unit = "s"},
  },
  invariants = {
    ["one leader"] = function(state, final)
      local leader
      for _, node in ipairs(state) do
        if final and not node.leader then return false, node.id .. " knows no leader" end
        leader = leader or node.leader
        if node.leader and node.leader ~= leader then return false, leader .. " and " .. node.leader .. " both lead" end
      end
    end,
  },
}

local uid, leader

local function pass_on(msg)
  send(nodes[index % #nodes + 1], msg)
end

local function follow(winner)
  if leader then return end
  leader = winner
  role(leader == me and "leader" or "follower")
  show("leader", leader)
  measure("time_to_elect", now())
  pass_on({type = "elected", leader = leader})
end

function start()
  local ids = {random = math.random(9999) * #nodes + index, ascending = index, descending = #nodes + 1 - index}
  uid = params.bug == "duplicate-ids" and math.random(99) or ids[params.order]
  role("candidate")
  show("uid", uid)
  pass_on({type = "candidate", uid = uid})
end

function on.candidate(msg)
  if msg.uid > uid then
    pass_on(msg)
  elseif msg.uid == uid then
    follow(me)
  end
end

function on.elected(msg)
  follow(msg.leader)
end
