-- A PN-counter. Each node totals its own increments and decrements apart. Both totals only grow, so
-- states merge by their maximum, in any order and any number of times.
--
-- bug=one-total  Decrements lower the total of increments, and the next merge undoes them.
-- bug=no-disk    A node counts from zero after a crash.
program {
  description = "A counter as a conflict-free replicated data type (CRDT) converges without coordination.",
  reference = "Shapiro et al., Conflict-Free Replicated Data Types, 2011",
  nodes = 3,
  workload = "pn-counter[count=20,rate=10,timeout=1s,quiet=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "interval", default = 0.3, unit = "s", min = 0.001, help = "how often a node sends its state to the others"},
    {name = "bug", default = "none", choices = {"none", "one-total", "no-disk"}, help = "the bug to plant"},
  },
  pictures = {{name = "plus", as = "list"}, {name = "minus", as = "list"}, {name = "value", as = "stamp"}},
  metrics = {
    {name = "broadcasts", better = "neither"},
    {name = "messages_per_broadcast", of = "messages", per = "broadcasts",
     formula = "n - 1", expect = function() return #nodes - 1 end},
  },
}

local plus, minus = {}, {} -- by the index of a node

local function value()
  local sum = 0
  for i = 1, #nodes do sum = sum + plus[i] - minus[i] end
  return sum
end

local function show_state()
  show("plus", plus)
  show("minus", minus)
  show("value", value())
end

function start()
  for i = 1, #nodes do plus[i], minus[i] = 0, 0 end
  if params.bug ~= "no-disk" then plus, minus = disk.read("plus", plus), disk.read("minus", minus) end
  show_state()
  every(params.interval, function()
    measure("broadcasts")
    broadcast({type = "merge", plus = plus, minus = minus})
  end)
end

function on.add(msg)
  if msg.delta >= 0 or params.bug == "one-total" then
    plus[index] = plus[index] + msg.delta
    disk.write("plus", plus)
  else
    minus[index] = minus[index] - msg.delta
    disk.write("minus", minus)
  end
  show_state()
  reply(msg, {})
end

function on.merge(msg)
  for i = 1, #nodes do
    plus[i] = math.max(plus[i], msg.plus[i])
    minus[i] = math.max(minus[i], msg.minus[i])
  end
  show_state()
end

function on.read(msg)
  reply(msg, {value = value()})
end
