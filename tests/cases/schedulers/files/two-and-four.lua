-- Gives job a two nodes, and job b four.
function react(ready, now)
  for _, task in ipairs(ready) do place(task, tasks.name(task) == "a" and {1, 2} or {3, 4, 5, 6}) end
end
