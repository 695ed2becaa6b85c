-- Eager reliable broadcast. A node relays each new message to the others until they acknowledge it,
-- so the message reaches everyone even if its origin dies halfway.
--
-- bug=no-retry  A message is relayed only once.
-- bug=no-disk   A node acknowledges messages that a crash makes it forget.
program {
  description = "Reliable broadcast relays each new message until it is acknowledged.",
  reference = "Hadzilacos and Toueg, A Modular Approach to Fault-Tolerant Broadcasts and Related Problems, 1994",
  nodes = 4,
  workload = "broadcast[count=12,rate=6,quiet=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "timeout", default = 0.2, unit = "s", min = 0.001, help = "how long a node waits for a reply"},
    {name = "bug", default = "none", choices = {"none", "no-retry", "no-disk"}, help = "the bug to plant"},
  },
  pictures = {{name = "delivered", as = "list"}},
  metrics = {
    {name = "broadcasts", better = "neither"},
    {name = "messages_per_broadcast", of = "messages", per = "broadcasts",
     formula = "2 (n - 1)^2", expect = function() return 2 * (#nodes - 1) ^ 2 end},
  },
}

local delivered, seen = {}, {} -- the same messages as a list and as a set

local function relay(peer, message)
  rpc(peer, {type = "relay", message = message}, function(answer)
    if not answer and params.bug ~= "no-retry" then relay(peer, message) end
  end, params.timeout)
end

local function deliver(message, sender)
  if seen[message] then return end
  seen[message] = true
  table.insert(delivered, message)
  if params.bug ~= "no-disk" then disk.write("delivered", delivered) end
  show("delivered", delivered)
  for _, peer in ipairs(peers) do
    if peer ~= sender then relay(peer, message) end
  end
end

-- The node no longer knows who has acknowledged what, so it relays everything again.
function recover()
  for _, message in ipairs(disk.read("delivered", {})) do deliver(message) end
end

function on.broadcast(msg)
  measure("broadcasts")
  deliver(msg.message)
  reply(msg, {})
end

function on.relay(msg)
  deliver(msg.message, msg.src)
  reply(msg, {})
end

function on.read(msg)
  reply(msg, {messages = delivered})
end
