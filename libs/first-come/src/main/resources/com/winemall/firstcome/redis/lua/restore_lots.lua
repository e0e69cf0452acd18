-- Restores lots from PostgreSQL. Each has two arguments: its state and its arrival. A lot that was drawn is that of a
-- person on the waitlist.
for i = 1, #ARGV, 2 do
  local arrival = cjson.decode(ARGV[i + 1])
  if ARGV[i] == 'UNDRAWN' then
    save_lot(arrival)
  end
  for _, line in ipairs(arrival.lines) do
    -- The limited waitlist of this item may be over while the person still waits for another one.
    local admission = line.waitlist_units and admission_of(arrival.person, line.item)
    if not (admission and admission.state == 'W' and admission.arrived == arrival.draw_at) then
      line.waitlist_units = nil
    end
    limit_waitlist(line)
  end
end
return {}
