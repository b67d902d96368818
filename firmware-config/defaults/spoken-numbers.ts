/** The numbers that have a spoken prompt. ops/prompts generates them and call control plays them. */

/** Highest queue position that has a prompt. Positions start at 1. */
export const SPOKEN_POSITIONS = 99;
/** Announced waiting times in minutes. They are coarse because an estimate cannot distinguish 31 from 32. */
export const SPOKEN_MINUTES: readonly number[] = [1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60];
