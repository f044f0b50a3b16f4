// Decides whether to print a QR code, which would push the text above it off a small screen.

const ROWS_MIN = 40;

export const hasRoomForQrCode = ({ isTTY, rows }: NodeJS.WriteStream): boolean => isTTY && rows >= ROWS_MIN;
