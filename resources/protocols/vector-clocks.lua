-- Nodes send each other messages at random. Entry i of a vector clock counts the events of node i that
-- happened before. Two events are concurrent if neither's vector is at most the other's in every entry.
-- The inputs "event", and "send" with a "name" and "to", direct a node by hand, and "assume" sets its "clock".
--
-- bug=sender-only  A node merges only the sender's entry, and misses what the sender had heard from others.

local function at_most(a, b)
  for i = 1, #nodes do
    if a[i] > b[i] then return false end
  end
  return true
end

program {
  description = "Vector clocks tell causally ordered events from concurrent ones.",
  reference = "Mattern, Virtual Time and Global States of Distributed Systems, 1989",
  nodes = 3, duration = 4,
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "count", default = 5, min = 1, help = "how many messages each node sends"},
    {name = "bug", default = "none", choices = {"none", "sender-only"}, help = "the bug to plant"},
  },
  pictures = {{name = "clock", as = "stamp"}},
  labels = {note = "{name}, {clock}"}, states = {"clock"},
  metrics = {
    {name = "concurrent_messages", better = "neither", of = "mean", unit = "%"}, -- sent concurrently with the receiver's last event
  },
  invariants = {
    ["clock condition"] = function(state)
      for _, node in ipairs(state) do
        if node.received and not at_most(node.received, node.clock) then
          return false, string.format("%s received [%s] at its own time [%s]", node.id,
                                      table.concat(node.received, ","), table.concat(node.clock, ","))
        end
      end
    end,
  },
}

local clock = {}

local function tick()
  clock[index] = clock[index] + 1
  disk.write("clock", clock)
  show("clock", clock)
end

function start()
  for i = 1, #nodes do clock[i] = 0 end
  clock = disk.read("clock", clock)
  show("clock", clock)
  if #peers == 0 then return end
  for _ = 1, params.count do
    after(2 * math.random(), function()
      tick()
      send(peers[math.random(#peers)], {type = "note", clock = clock})
    end)
  end
end

function on.assume(msg)
  clock = msg.clock
  disk.write("clock", clock)
  show("clock", clock)
end

on.event = tick

function on.send(msg)
  tick()
  for _, node in ipairs(msg.to) do send(node, {type = "note", clock = clock, name = msg.name}) end
end

function on.note(msg)
  local ordered = at_most(clock, msg.clock) or at_most(msg.clock, clock)
  measure("concurrent_messages", not ordered)
  for i, node in ipairs(nodes) do
    if params.bug ~= "sender-only" or node == msg.src then clock[i] = math.max(clock[i], msg.clock[i]) end
  end
  tick()
  show("received", msg.clock)
end
