-- Nodes send each other messages at random. If one event happened before another, it must have the
-- smaller timestamp: that is the clock condition. The inputs "event", and "send" with a "name" and "to", direct a node,
-- and "assume" sets its "clock".
--
-- bug=no-merge    A node counts its own events and ignores the timestamps that it receives.
-- bug=wall-clock  Timestamps are milliseconds on physical clocks, which differ by up to `skew`.
program {
  description = "Lamport clocks give a cause a smaller timestamp than its effect.",
  reference = "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978",
  nodes = 3, duration = 4,
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "count", default = 5, min = 1, help = "how many messages each node sends"},
    {name = "skew", default = 0.1, unit = "s", min = 0, help = "how far the last node's physical clock is ahead of the first's"},
    {name = "bug", default = "none", choices = {"none", "no-merge", "wall-clock"}, help = "the bug to plant"},
  },
  pictures = {{name = "clock", as = "stamp"}},
  labels = {note = "{name}, {clock}"}, states = {"clock"},
  metrics = {
    {name = "received_before_sent", better = "less", of = "mean", unit = "%"},
    {name = "largest_timestamp", better = "neither", of = "max"},
  },
  invariants = {
    ["clock condition"] = function(state)
      for _, node in ipairs(state) do
        if node.received and node.clock <= node.received then
          return false, node.id .. " received timestamp " .. node.received .. " at its own time " .. node.clock
        end
      end
    end,
  },
}

-- Returns the timestamp of a new event. The clock is on disk, so that a crash does not turn it back.
local function tick(received)
  if params.bug == "no-merge" then received = 0 end
  local clock = math.max(disk.read("clock", 0), received) + 1
  if params.bug == "wall-clock" then
    clock = math.floor(1e6 * (now() + params.skew * (index - 1) / #peers)) / 1000
  end
  disk.write("clock", clock)
  show("clock", clock)
  measure("largest_timestamp", clock)
  return clock
end

function start()
  show("clock", disk.read("clock", 0))
  if #peers == 0 then return end
  for _ = 1, params.count do
    after(2 * math.random(), function()
      send(peers[math.random(#peers)], {type = "note", clock = tick(0)})
    end)
  end
end

function on.assume(msg)
  disk.write("clock", msg.clock)
  show("clock", msg.clock)
end

function on.event() tick(0) end

function on.send(msg)
  local clock = tick(0)
  for _, node in ipairs(msg.to) do send(node, {type = "note", clock = clock, name = msg.name}) end
end

function on.note(msg)
  local clock = tick(msg.clock)
  show("received", msg.clock)
  measure("received_before_sent", clock <= msg.clock)
end
