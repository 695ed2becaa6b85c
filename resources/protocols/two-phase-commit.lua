-- The node that a client asks coordinates the transaction, which commits only if every node votes yes.
-- A node that has voted yes is in doubt: it is blocked until the coordinator tells it the outcome.
-- Nodes in doubt keep asking and outcomes are never forgotten, so a decision needs no acknowledgement.
--
-- bug=timeout-abort  A node in doubt loses patience and aborts.
-- bug=no-disk        The coordinator announces its decision without logging it.
program {
  description = "Two-phase commit is atomic, but blocks while the coordinator is down.",
  reference = "Gray, Notes on Data Base Operating Systems, 1978",
  nodes = 3,
  workload = "atomic-commit[count=10,rate=5,reads=0,timeout=1s,quiet=1s]",
  faults = {"crash", "partition", "loss", "duplicate", "delay", "reorder", "pause"},
  params = {
    {name = "timeout", default = 0.2, unit = "s", min = 0.001, help = "how long a node waits for a reply"},
    {name = "coordinator", default = "prepares", choices = {"prepares", "decides"},
     help = "whether the coordinator also prepares like a participant, or only decides and is never in doubt"},
    {name = "bug", default = "none", choices = {"none", "timeout-abort", "no-disk"}, help = "the bug to plant"},
  },
  pictures = {{name = "transactions", as = "list"}, {name = "yes votes", as = "set"}},
  labels = {prepare = "", vote = "{yes}", decision = "{outcome}", inquire = "", transact = ""}, states = {"role", "last"},
  metrics = {
    {name = "transactions", better = "neither"},
    {name = "commit_rate", better = "more", of = "mean", unit = "%"},
    {name = "messages_per_transaction", of = "messages", per = "transactions",
     formula = "3 (n - 1)", expect = function() return 3 * (#nodes - 1) end},
    {name = "longest_time_in_doubt", better = "less", of = "max", unit = "s"},
  },
}

-- The participant

local outcomes, in_doubt -- by transaction
local undecided = {}     -- the transactions for whose votes this node waits as their coordinator

local function save()
  disk.write("log", {outcomes = outcomes, in_doubt = in_doubt})
  show("in_doubt", in_doubt)
  role(next(in_doubt) and "in doubt" or next(undecided) and "waiting" or "idle")
end

local function finish(txn, outcome)
  if outcomes[txn] then return end
  if in_doubt[txn] then measure("longest_time_in_doubt", now() - in_doubt[txn].since) end
  outcomes[txn], in_doubt[txn], undecided[txn] = outcome, nil, nil
  show("last", outcome .. " " .. txn)
  draw("transactions", outcome, txn)
  save()
end

local function await(txn)
  after(params.timeout, function()
    if not in_doubt[txn] then return end
    if params.bug == "timeout-abort" then return finish(txn, "abort") end
    measure("longest_time_in_doubt", now() - in_doubt[txn].since)
    send(in_doubt[txn].coordinator, {type = "inquire", txn = txn})
    await(txn)
  end)
end

local decisions = {} -- of the coordinator: "pending", "commit" or "abort", by transaction

-- A node that has not voted may abort on its own, and then votes no.
local function await_prepare(txn)
  after(params.timeout, function()
    if not in_doubt[txn] and not decisions[txn] then finish(txn, "abort") end
  end)
end

function on.expect() -- an input: this node waits for the prepare of transaction 1 only until the timeout
  disk.write("expects", 1)
  await_prepare(1)
end

function start()
  local log = disk.read("log", {outcomes = {}, in_doubt = {}})
  outcomes, in_doubt = log.outcomes, log.in_doubt
  save()
  for txn in pairs(in_doubt) do await(txn) end
  if disk.read("expects") then await_prepare(disk.read("expects")) end
end

function on.refuse() disk.write("refuses", true) end -- an input: this node votes no from now on

local function can_commit(msg)
  if disk.read("refuses") then finish(msg.txn, "abort") end
  for _, node in ipairs(msg.refuse or {}) do -- the client says which nodes cannot commit
    if node == me then finish(msg.txn, "abort") end
  end
  return outcomes[msg.txn] ~= "abort"
end

function on.prepare(msg)
  local yes = can_commit(msg)
  if not outcomes[msg.txn] and not in_doubt[msg.txn] then
    in_doubt[msg.txn] = {coordinator = msg.src, since = now()}
    draw("transactions", "in doubt", msg.txn)
    save()
    await(msg.txn)
  end
  reply(msg, {type = "vote", yes = yes})
end

function on.decision(msg)
  finish(msg.txn, msg.outcome)
end

function on.read(msg)
  local lists = {commit = {}, abort = {}}
  for txn, outcome in pairs(outcomes) do table.insert(lists[outcome], txn) end
  reply(msg, {committed = lists.commit, aborted = lists.abort})
end

-- The coordinator

local participants = params.coordinator == "prepares" and nodes or peers

local function decide(client, outcome)
  decisions[client.txn] = outcome
  if params.bug ~= "no-disk" then disk.write("decision " .. client.txn, outcome) end -- the commit point
  measure("commit_rate", outcome == "commit")
  if params.coordinator == "decides" then finish(client.txn, outcome) end
  for _, node in ipairs(participants) do send(node, {type = "decision", txn = client.txn, outcome = outcome}) end
  reply(client, {outcome = outcome})
end

function on.transact(msg)
  measure("transactions")
  decisions[msg.txn] = "pending"
  local missing, yes = #nodes, {}
  local function count(node, is_yes)
    if is_yes then yes[#yes + 1] = node end
    draw("yes votes", yes)
    missing = missing - 1
    if missing == 0 then decide(msg, #yes == #nodes and "commit" or "abort") end
  end
  if disk.read("expects") and not outcomes[msg.txn] then -- only in a directed run, so that others keep their fingerprints
    undecided[msg.txn] = true
    save()
  end
  if params.coordinator == "decides" then count(me, can_commit(msg)) end
  for _, node in ipairs(participants) do
    rpc(node, {type = "prepare", txn = msg.txn, refuse = msg.refuse}, function(vote) count(node, vote and vote.yes) end, params.timeout)
  end
end

-- Presumed abort: a transaction without a record was still pending when the coordinator crashed.
function on.inquire(msg)
  local outcome = decisions[msg.txn] or disk.read("decision " .. msg.txn, "abort")
  if outcome ~= "pending" then send(msg.src, {type = "decision", txn = msg.txn, outcome = outcome}) end
end
