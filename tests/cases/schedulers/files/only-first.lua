scheduler{rejects = true}
function react(ready)
  for _, task in ipairs(ready) do
    if task == 1 then place(task, 1) else tasks.reject(task) end
  end
end
