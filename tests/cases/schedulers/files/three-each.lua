-- Gives each of the two jobs three nodes.
function react(ready, now)
  for _, task in ipairs(ready) do place(task, tasks.name(task) == "a" and {1, 2, 3} or {4, 5, 6}) end
end
