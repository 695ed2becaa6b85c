-- The nodes agree on one value. Each is proposer, acceptor and learner, and proposes a value of its own
-- whenever a random time passes without a decision, or on an input such as {"type": "propose", "value": 7}.
--
-- bug=own-value       A proposer ignores the values that the acceptors have already accepted.
-- bug=broken-promise  An acceptor accepts a ballot below the one that it has promised.
-- bug=no-disk         An acceptor forgets in a crash what it has promised and accepted.

local chosen -- the first decision that the invariant has seen

program {
  description = "Single-decree Paxos agrees on one value while a majority is up.",
  reference = "Lamport, Paxos Made Simple, 2001",
  nodes = 3, duration = 4,
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "backoff", default = 0.5, unit = "s", min = 0, help = "the longest wait before a node proposes; 0: only on an input"},
    {name = "bug", default = "none", choices = {"none", "own-value", "broken-promise", "no-disk"}, help = "the bug to plant"},
  },
  pictures = {{name = "slot", as = "list"}, {name = "promised", as = "stamp"}, {name = "quorum", as = "set"}},
  metrics = {
    {name = "ballots", better = "less"},
    {name = "messages_per_ballot", of = "messages", per = "ballots", -- fewer if a higher ballot interrupts it
     formula = "5 (n - 1)", expect = function() return 5 * (#nodes - 1) end},
    {name = "time_to_decide", better = "less", of = "min", unit = "s"},
    {name = "lowest_decision", better = "neither", of = "min"}, {name = "highest_decision", better = "neither", of = "max"}, -- of values that are numbers
  },
  invariants = {
    ["agreement"] = function(state)
      for _, node in ipairs(state) do
        chosen = chosen or node.decided
        if node.decided and node.decided ~= chosen then
          return false, node.id .. " decided on the " .. node.decided .. " after the " .. chosen .. " was chosen"
        end
      end
    end,
    ["termination"] = function(state, final)
      if not final then return end
      local up, undecided = 0, nil
      for _, node in ipairs(state) do
        if node.up then up = up + 1 end
        if node.up and not node.decided then undecided = node.id end
      end
      if undecided and up > #nodes / 2 then return false, undecided .. " has not decided" end
    end,
  },
}

-- The acceptor

local acceptor, decided

local function draw_slot()
  local accepted = acceptor.accepted
  local value = decided or accepted.value
  draw("slot", value and {term = value == accepted.value and accepted.ballot or nil, value = value, committed = decided ~= nil}, 1)
end

local function save()
  if params.bug ~= "no-disk" then disk.write("acceptor", acceptor) end
  show("promised", acceptor.promised)
  show("accepted", acceptor.accepted)
  draw_slot()
end

function on.prepare(msg)
  if msg.ballot < acceptor.promised then return reply(msg, {type = "reject", promised = acceptor.promised}) end
  acceptor.promised = msg.ballot
  save()
  reply(msg, {type = "promise", accepted = acceptor.accepted})
end

function on.accept(msg)
  if msg.ballot < acceptor.promised and params.bug ~= "broken-promise" then
    return reply(msg, {type = "reject", promised = acceptor.promised})
  end
  acceptor = {promised = msg.ballot, accepted = {ballot = msg.ballot, value = msg.value}}
  save()
  reply(msg, {type = "accepted"})
end

-- The learner

function on.decide(msg)
  decided = msg.value
  role("decided")
  show("decided", decided)
  draw_slot()
  measure("time_to_decide", now())
  if type(decided) ~= "number" then return end
  measure("lowest_decision", decided)
  measure("highest_decision", decided)
end

-- The proposer

local highest = 0 -- the highest ballot that a rejection has named
local own_value = "value of " .. me

local function ask_majority(request, done)
  local answers, quorum = {}, {}
  for _, node in ipairs(nodes) do
    rpc(node, request, function(answer)
      if answer.type == "reject" then
        highest = math.max(highest, answer.promised)
      else
        table.insert(answers, answer)
        quorum[#answers] = node
        if #answers <= #nodes // 2 + 1 then draw("quorum", quorum) end
        if #answers == #nodes // 2 + 1 then done(answers) end
      end
    end)
  end
end

local function propose()
  if decided then return end
  if params.backoff > 0 then after(params.backoff * math.random(), propose) end
  -- No ballot is used twice: its remainder modulo n belongs to this node, and the last one is on disk.
  local round = math.max(highest, acceptor.promised, disk.read("ballot", 0)) // #nodes + 1
  local ballot = round * #nodes + index - 1
  disk.write("ballot", ballot)
  role("proposing")
  measure("ballots")
  ask_majority({type = "prepare", ballot = ballot}, function(promises)
    local latest = {ballot = 0, value = own_value}
    for _, promise in ipairs(promises) do
      if promise.accepted.ballot > latest.ballot and params.bug ~= "own-value" then latest = promise.accepted end
    end
    ask_majority({type = "accept", ballot = ballot, value = latest.value}, function()
      for _, node in ipairs(nodes) do send(node, {type = "decide", value = latest.value}) end
    end)
  end)
end

function on.propose(msg)
  own_value = msg.value or own_value
  propose()
end

function start()
  acceptor = disk.read("acceptor", {promised = 0, accepted = {ballot = 0}})
  save()
  if params.backoff > 0 then after(params.backoff * math.random(), propose) end
end
