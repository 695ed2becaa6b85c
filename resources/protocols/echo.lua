-- The smallest protocol, and a start for your own.
-- Every node runs its own copy of this file.
--
-- me, nodes, peers
--   this node's name, all names, the others' names
-- send(to, body), broadcast(body)
--   a body is a table with a `type`, which selects
--   the handler in `on`
-- rpc(to, body, callback, timeout)
--   the callback gets the reply, or nil on timeout
-- after(seconds, f), every(seconds, f)
-- disk.write(key, value), disk.read(key, default)
--   a crash loses everything else
program {
  description =
    "Each node returns what a client sends it.",
  nodes = 3,
  -- What the clients request and check.
  workload = "echo[count=10]",
}

local answered = 0

-- This runs at the start, and after each crash.
function start()
  show("answered", answered)
end

-- This handles {type = "echo", echo = ...}.
-- The sender is msg.src.
function on.echo(msg)
  answered = answered + 1
  show("answered", answered)
  reply(msg, {echo = msg.echo})
end
