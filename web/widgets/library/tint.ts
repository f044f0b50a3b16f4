// Turns a cover's colour into page backgrounds. Each theme has a fixed luminance, so every cover gives text the same
// contrast.

/** Red, green and blue, from 0 to 255. */
export type Rgb = readonly number[];

const LIGHT_LUMINANCE = 0.7;
const DARK_LUMINANCE = 0.03;
/** Added to each channel, so that a nearly black cover gives grey instead of a vivid colour. */
const HAZE = 24;

/** Relative luminance, as WCAG defines it. */
function luminanceOf(color: Rgb): number {
  const [red = 0, green = 0, blue = 0] = color
    .map((channel) => channel / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** @param amount from -1 for black to 1 for white */
const lighten = (color: Rgb, amount: number): Rgb =>
  color.map((channel) => Math.round(channel + amount * (amount < 0 ? channel : 255 - channel)));

function withLuminance(color: Rgb, luminance: number): Rgb {
  let amount = 0;
  for (let step = 0.5; step > 0.001; step /= 2)
    amount += luminanceOf(lighten(color, amount)) < luminance ? step : -step;
  return lighten(color, amount);
}

export function tintsOf(cover: Rgb): { readonly light: Rgb; readonly dark: Rgb } {
  const bright = cover.map((channel) => (255 * (channel + HAZE)) / (Math.max(...cover) + HAZE));
  return {
    // Green and yellow are light enough as they are, but would glare.
    light: withLuminance(lighten(bright, 0.5), LIGHT_LUMINANCE),
    dark: withLuminance(bright, DARK_LUMINANCE),
  };
}
