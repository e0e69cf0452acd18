-- PostgreSQL has stored these entries. Arguments of each of their changes: person, item, ticket, admitted units,
-- entry id.
local acknowledged = {}
for i = 1, #ARGV, 5 do
  local person, item, ticket, units, id = ARGV[i], tonumber(ARGV[i + 1]), ARGV[i + 2], ARGV[i + 3], ARGV[i + 4]
  if id ~= acknowledged[#acknowledged] and redis.call('XACK', ENTRIES, GROUP, id) == 1 then
    acknowledged[#acknowledged + 1] = id
  end
  if id == acknowledged[#acknowledged] then
    if units ~= '0' then
      add(of(item, 'unwritten'), '-' .. units)
    end
    -- Only the state changes, which `pack` writes first, followed by the ticket.
    local name, unwritten = of(item, person), (units == '0' and 'w|' or 'h|') .. ticket .. '|'
    local packed = redis.call('HGET', PEOPLE, name)
    if packed and string.sub(packed, 1, #unwritten) == unwritten then
      redis.call('HSET', PEOPLE, name, string.upper(unwritten) .. string.sub(packed, #unwritten + 1))
    end
  end
end
if #acknowledged > 0 then
  redis.call('XDEL', ENTRIES, unpack(acknowledged))
end
return {}
