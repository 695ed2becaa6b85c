-- Nodes broadcast posts, and nobody may see an answer before its question. A post carries a vector clock
-- and is held back until everything that its author had seen has been delivered. No message may be lost.
--
-- bug=fifo-only  A post waits only for the earlier posts of the same author.

-- The invariant uses no vector clock: the causes of a post are those before it in its author's list.
local causes, checked = {}, {}
local function causal_order(state)
  for i, node in ipairs(state) do
    local posts, seen = node.delivered or {}, checked[i] or {count = 0}
    for k = seen.count + 1, #posts do
      local post = posts[k]
      causes[post] = causes[post] or table.move(posts, 1, k - 1, 1, {}) -- the author delivers first
      for _, cause in ipairs(causes[post]) do
        if not seen[cause] then return false, node.id .. " delivered " .. post .. " before its cause " .. cause end
      end
      seen[post], seen.count = true, k
    end
    checked[i] = seen
  end
end

program {
  description = "Causal broadcast holds a message back until its causes have been delivered.",
  reference = "Birman, Schiper and Stephenson, Lightweight Causal and Atomic Group Multicast, 1991",
  nodes = 3, duration = 4,
  faults = {"duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "count", default = 6, min = 1, help = "how many messages each node sends"},
    {name = "bug", default = "none", choices = {"none", "fifo-only"}, help = "the bug to plant"},
  },
  pictures = {{name = "delivered", as = "list"}, {name = "clock", as = "stamp"}},
  metrics = {
    {name = "broadcasts", better = "neither"},
    {name = "messages_per_broadcast", of = "messages", per = "broadcasts",
     formula = "n - 1", expect = function() return #nodes - 1 end},
    {name = "messages_held_back", better = "less", of = "mean", unit = "%"},
  },
  invariants = {
    ["causal order"] = causal_order,
    ["delivery"] = function(state, final)
      if not final then return end
      for _, node in ipairs(state) do
        if #(node.delivered or {}) ~= params.count * #nodes then return false, node.id .. " has not delivered every post once" end
      end
    end,
  },
}

local clock = {} -- how many posts of each author this node has delivered
local held = {}  -- held[author][number] is the vector clock of a post that waits
local delivered = {}

local function deliver(author)
  clock[author] = clock[author] + 1
  held[author][clock[author]] = nil
  table.insert(delivered, nodes[author] .. "/" .. clock[author])
  show("clock", clock)
  show("delivered", delivered)
end

local function next_is_ready(author)
  local needed = held[author][clock[author] + 1]
  if not needed then return false end
  if params.bug == "fifo-only" then return true end
  for i = 1, #nodes do
    if i ~= author and needed[i] > clock[i] then return false end
  end
  return true
end

local function deliver_ready()
  for author = 1, #nodes do
    if next_is_ready(author) then
      deliver(author)
      return deliver_ready() -- other posts may have waited for this one
    end
  end
end

function start()
  for i = 1, #nodes do clock[i], held[i] = 0, {} end
  for _ = 1, params.count do
    after(2 * math.random(), function()
      measure("broadcasts")
      deliver(index)
      broadcast({type = "post", author = index, clock = clock})
    end)
  end
end

function on.post(msg)
  local number = msg.clock[msg.author]
  if number <= clock[msg.author] then return end -- a duplicate
  held[msg.author][number] = msg.clock
  deliver_ready()
  measure("messages_held_back", number > clock[msg.author])
end
