-- The first node keeps a counter, and the others call it. A caller without a reply cannot know whether
-- the request or the reply was lost. It retries, so the server must recognise duplicates.
--
-- bug=no-deduplication  The server executes every request that arrives.
-- bug=no-disk           The server forgets in a crash which calls it has executed.

local function expected_requests()
  local success = (1 - message_loss) ^ 2
  return success > 0 and (1 - (1 - success) ^ params.attempts) / success or params.attempts
end

program {
  description = "Remote procedure calls are retried, and executed at most once.",
  reference = "Birrell and Nelson, Implementing Remote Procedure Calls, 1984",
  nodes = 3,
  workload = "g-counter[count=20,rate=10,reads=0,quiet=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "timeout", default = 0.1, unit = "s", min = 0.001, help = "how long a node waits for a reply"},
    {name = "attempts", default = 100, min = 1, help = "how often a request is sent at most"},
    {name = "bug", default = "none", choices = {"none", "no-deduplication", "no-disk"}, help = "the bug to plant"},
  },
  pictures = {{name = "executed calls", as = "list"}, {name = "counter", as = "stamp"}},
  metrics = {
    {name = "calls", better = "neither"},
    {name = "requests_per_call", of = "messages", types = {"increment"}, per = "calls",
     formula = "(1 - (1 - s)^attempts) / s, s = (1 - loss)^2",
     expect = function() return message_loss and expected_requests() end},
    {name = "executions_per_call", better = "neither", per = "calls"},
    {name = "duplicates_per_call", better = "less", per = "calls",
     formula = "(1 - loss) requests - (1 - loss^attempts)",
     expect = function()
       return message_loss and (1 - message_loss) * expected_requests() - (1 - message_loss ^ params.attempts)
     end},
  },
}

local server = nodes[1]

-- The caller

local function call(client, request, attempt)
  rpc(server, request, function(answer)
    if answer then
      reply(client, {value = answer.value})
    elseif attempt < params.attempts then
      call(client, request, attempt + 1)
    else
      reply(client, {type = "error", code = 0, text = "the call may or may not have been executed"})
    end
  end, params.timeout)
end

function on.add(msg)
  local calls = disk.read("calls", 0) + 1 -- on disk, so that no id is used again after a crash
  disk.write("calls", calls)
  show("calls", calls)
  if me ~= server then measure("calls") end
  call(msg, {type = "increment", id = me .. "/" .. calls, delta = msg.delta}, 1)
end

-- A read is idempotent, so it needs no id.
function on.read(msg)
  call(msg, {type = "get"}, 1)
end

-- The server

local executed = {}

function start()
  role(me == server and "server" or "caller")
end

-- A node crashes only between handlers. A real server needs a transaction for the two writes.
function on.increment(msg)
  local duplicate = executed[msg.id] or disk.read(msg.id, false)
  local execute = not duplicate or params.bug == "no-deduplication"
  if execute then
    executed[msg.id] = true
    if params.bug ~= "no-disk" then disk.write(msg.id, true) end
    local counter = disk.read("counter", 0) + msg.delta
    disk.write("counter", counter)
    show("counter", counter)
    if msg.delta ~= 0 then draw("executed calls", msg.id, counter) end -- under the value that the counter has reached
  end
  if msg.src ~= me then
    measure("executions_per_call", execute)
    measure("duplicates_per_call", duplicate)
  end
  reply(msg, {})
end

function on.get(msg)
  reply(msg, {value = disk.read("counter", 0)})
end
