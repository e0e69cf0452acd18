-- PostgreSQL has stored these entries. Arguments of each of their changes: person, item, ticket, admitted units,
-- entry id.
local acknowledged
for i = 1, #ARGV, 5 do
  local person, item, ticket, units, id = ARGV[i], tonumber(ARGV[i + 1]), ARGV[i + 2], ARGV[i + 3], ARGV[i + 4]
  if id ~= acknowledged and redis.call('XACK', ENTRIES, GROUP, id) == 1 then
    redis.call('XDEL', ENTRIES, id)
    acknowledged = id
  end
  if id == acknowledged then
    if units ~= '0' then
      add(of(item, 'unwritten'), '-' .. units)
    end
    local admission = admission_of(person, item)
    if admission and admission.ticket == ticket then
      if admission.state == 'h' and units ~= '0' then
        admission.state = 'H'
        save(person, admission)
      elseif admission.state == 'w' and units == '0' then
        admission.state = 'W'
        save(person, admission)
      end
    end
  end
end
return {}
