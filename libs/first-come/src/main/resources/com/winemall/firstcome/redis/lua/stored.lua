-- PostgreSQL has stored these entries. Arguments of each: person, ticket, admitted units, entry id.
for i = 1, #ARGV, 4 do
  local person, ticket, units, id = ARGV[i], ARGV[i + 1], ARGV[i + 2], ARGV[i + 3]
  if redis.call('XACK', ENTRIES, GROUP, id) == 1 then
    redis.call('XDEL', ENTRIES, id)
    if units ~= '0' then
      add('unwritten', '-' .. units)
    end
    local admission = admission_of(person)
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
