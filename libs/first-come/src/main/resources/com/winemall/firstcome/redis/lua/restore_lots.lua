-- Restores lots from PostgreSQL. Each has two arguments: its state and its arrival. A lot that was drawn is that
-- of a person in the queue.
for i = 1, #ARGV, 2 do
  local arrival = cjson.decode(ARGV[i + 1])
  if ARGV[i] == 'UNDRAWN' then
    save_lot(arrival)
  end
  limit_queue(arrival)
end
return {}
