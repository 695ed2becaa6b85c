-- A grow-only set. States merge by their union, which is commutative, associative and idempotent.
--
-- bug=last-writer-wins  The set that was changed last replaces the other, and concurrent additions are lost.
program {
  description = "A set as a conflict-free replicated data type (CRDT) converges without coordination.",
  reference = "Shapiro et al., Conflict-Free Replicated Data Types, 2011",
  nodes = 3,
  workload = "g-set[count=20,rate=10,timeout=1s,quiet=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "interval", default = 0.3, unit = "s", min = 0.001, help = "how often a node sends its state to the others"},
    {name = "bug", default = "none", choices = {"none", "last-writer-wins"}, help = "the bug to plant"},
  },
  pictures = {{name = "elements", as = "list"}},
  metrics = {
    {name = "broadcasts", better = "neither"},
    {name = "messages_per_broadcast", of = "messages", per = "broadcasts",
     formula = "n - 1", expect = function() return #nodes - 1 end},
  },
}

local elements, contains = {}, {} -- the same elements as a list and as a set
local changed = 0                 -- the time of the last addition, which only the bug uses

local function unite(others)
  for _, element in ipairs(others) do
    if not contains[element] then table.insert(elements, element) end
    contains[element] = true
  end
  disk.write("elements", elements)
  show("elements", elements)
end

function start()
  unite(disk.read("elements", {}))
  every(params.interval, function()
    measure("broadcasts")
    broadcast({type = "merge", elements = elements, changed = changed})
  end)
end

function on.add(msg)
  changed = now()
  unite({msg.element})
  reply(msg, {})
end

function on.merge(msg)
  if params.bug == "last-writer-wins" then
    if msg.changed <= changed then return end
    elements, contains, changed = {}, {}, msg.changed
  end
  unite(msg.elements)
end

function on.read(msg)
  reply(msg, {value = elements})
end
