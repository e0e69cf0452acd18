-- Rejects many people at once if the pool has nothing left, no waitlist and no lots. ARGV[1] has a line
-- 'person|request' for each. Returns one character for each line: '1' if the person is rejected, and '0' if enter.lua
-- has to decide. Returns nothing if the pool is not sold out.
local function is_sold_out()
  if field('state') ~= 'OPEN' or field('hasWaitlist') == '1' or first_lot() or is_outdated(field('run'))
      or now >= (tonumber(field('closes')) or math.huge) then
    return false
  end
  for _, item in ipairs(items()) do
    if number(of(item, 'free')) > 0 then
      return false
    end
  end
  return true
end

if not is_sold_out() then
  return {}
end

local arrivals = {}
for person, request in string.gmatch(ARGV[1], '([^|]*)|([^\n]*)\n') do
  arrivals[#arrivals + 1] = { person = person, request = request }
end
local newcomers, flags, rejected = newcomers_among(arrivals), {}, 0
for i, arrival in ipairs(arrivals) do
  flags[i] = newcomers[arrival.person] and '1' or '0'
  rejected = rejected + (newcomers[arrival.person] and 1 or 0)
end
if rejected > 0 then
  count('requests', rejected)
  count('soldOut', rejected)
end
return { table.concat(flags) }
