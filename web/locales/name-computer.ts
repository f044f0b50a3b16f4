// A computer's messages call it "this computer", which suits its terminal. In a browser that would mean another device.
export const nameComputer = (message: string, name: string): string => message.replace(/this computer/gi, () => name);
