-- HEFT that plans the waiting tasks again when a node fails or is repaired, or when a task ends late.
-- If none of that happens, the run is that of HEFT.

-- The event is "done" for a task, and "down" or "up" for a node.
function replan(event, _, late)
  return event ~= "done" or late > 0.001
end

-- A later call sees only the tasks that wait, on nodes that are busy with those that run.
function plan()
  for _, task in ipairs(tasks.by(tasks.ranks())) do
    local best, earliest
    for node, _, finish in nodes.fitting(task) do
      if not best or finish < earliest then best, earliest = node, finish end
    end
    schedule.place(task, best)
  end
end
